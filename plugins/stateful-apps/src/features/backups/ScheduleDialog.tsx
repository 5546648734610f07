import Dialog from '@material-ui/core/Dialog';
import DialogActions from '@material-ui/core/DialogActions';
import DialogContent from '@material-ui/core/DialogContent';
import DialogTitle from '@material-ui/core/DialogTitle';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import Radio from '@material-ui/core/Radio';
import RadioGroup from '@material-ui/core/RadioGroup';
import { makeStyles } from '@material-ui/core/styles';
import Tab from '@material-ui/core/Tab';
import Tabs from '@material-ui/core/Tabs';
import TextField from '@material-ui/core/TextField';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import {
  AdviceSource,
  AppRef,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import {
  annotateCommand,
  parseBackupSchedule,
  scheduleAnnotation,
  shellCommand,
} from '@stateful-apps/backstage-plugin-common/internal';
import { ReactNode, useId, useMemo, useState } from 'react';
import useDebounce from 'react-use/esm/useDebounce';
import { errorMessage } from '../../api/errors';
import { AsyncContent } from '../../components/AsyncContent';
import { Button } from '../../components/Button';
import { CopyBlock } from '../../components/Copy';
import { useText } from '../../hooks/useText';
import { visibleSentence, visibleText } from '../../model/text';
import { useApproval } from '../operations/useApproval';
import { useRepairPlan } from '../operations/usePlan';
import { useRepairRun } from '../operations/useRepairRun';
import { useRepairs } from '../operations/useRepairs';

const CHOICES = {
  copies: ['nightly', 'sixHours', 'custom', 'off'],
  tests: ['weekly', 'daily', 'custom', 'off'],
} as const;
const PRESETS = {
  nightly: '0 3 * * *',
  sixHours: '6h',
  weekly: '7d',
  daily: '1d',
  off: 'off',
};

type Subject = keyof typeof CHOICES;

/** Each plan costs a dry run, so none is requested per key. */
const TYPING_MS = 300;

type App = AppRef & { source?: AdviceSource };

const useStyles = makeStyles(
  theme => ({
    paper: {
      overflowWrap: 'anywhere',
      [theme.breakpoints.down('xs')]: {
        margin: theme.spacing(1),
        width: '100%',
        maxHeight: `calc(100% - ${theme.spacing(2)}px)`,
      },
    },
    tabs: { flex: 'none' },
    content: { '& > * + *': { marginTop: theme.spacing(1) } },
  }),
  { name: 'StatefulAppsScheduleDialog' },
);

/** Only the backend checks the values of a cron expression. */
const isMistake = (error: Error): boolean =>
  (error as { statusCode?: number }).statusCode === 400;

/** What a schedule would do or what is missing, and the command if Backstage cannot save it. */
function useSchedulePlan(
  app: App,
  subject: Subject,
  schedule: string,
  onApproved: (run: RepairRun) => void,
): { details: ReactNode; save?: () => void } {
  const t = useText();
  const { cluster, namespace, name } = app;
  const view = { ref: { cluster, namespace, name }, revision: 0 };
  const request = useMemo(
    () =>
      ({
        repair: 'set-schedule',
        schedule,
        ...(subject === 'tests' && { scheduleOf: 'restore-tests' as const }),
      }) as const,
    [subject, schedule],
  );
  const repairs = useRepairs(view);
  const answer = useRepairPlan(view, request);
  const plan = answer.value;
  const approval = useApproval(
    view,
    request,
    { plan, isAnother: false, renew: answer.refresh },
    onApproved,
  );
  const off = repairs.value?.off ?? plan?.missingAccess;
  const refusals = plan?.guards.filter(it => it.outcome !== 'pass') ?? [];
  const problems = [...refusals, ...(plan?.risks ?? [])].map(it => it.sentence);
  const assignment = `${scheduleAnnotation(request.scheduleOf)}=${schedule}`;
  const details = (
    <>
      <AsyncContent answer={answer} of="repair">
        {({ why, notes = [], followUp = [] }) =>
          [why ?? [], notes, followUp].flat().map(text => (
            <Typography key={text} variant="body2">
              {visibleText(text)}
            </Typography>
          ))
        }
      </AsyncContent>
      {problems.map(text => (
        <Alert key={text} severity="warning">
          {visibleText(text)}
        </Alert>
      ))}
      {off && <Alert severity="info">{visibleText(off)}</Alert>}
      {off && (plan || (answer.error && !isMistake(answer.error))) && (
        <CopyBlock
          title={t(
            problems.length > 0
              ? 'repair.schedule.commandLater'
              : 'repair.schedule.command',
          )}
          copyLabel={t('repair.schedule.copy')}
          text={
            plan?.steps[0]?.commands[0] ??
            annotateCommand(app, shellCommand`${assignment}`)
          }
        />
      )}
      {approval.error && (
        <Alert severity={approval.unknown ? 'warning' : 'error'}>
          {approval.unknown ??
            t('repair.consent.refused', {
              message: visibleSentence(errorMessage(approval.error)),
            })}
        </Alert>
      )}
    </>
  );
  const canSave =
    !off && problems.length === 0 && approval.given && !approval.isSending;
  return { details, save: canSave ? approval.approve : undefined };
}

/** An approval only starts the run, so this waits for its end. */
function Outcome({ run: started }: { run: RepairRun }) {
  const t = useText();
  const live = useRepairRun(started.ref, started.id);
  const { state, why } = ('data' in live && live.data) || started;
  const severity = state === 'done' ? 'success' : 'error';
  return (
    <Alert severity={state === 'running' ? 'info' : severity}>
      {why ? visibleText(why) : t('repair.schedule.saving')}
    </Alert>
  );
}

/** The dialog's content and buttons, for one schedule. */
function ScheduleForm(props: {
  app: App;
  subject: Subject;
  present?: string;
  onClose: () => void;
}) {
  const choices = CHOICES[props.subject];
  const usual = PRESETS[choices[0]];
  const { app, subject, present = usual, onClose } = props;
  const classes = useStyles();
  const t = useText();
  const id = useId();
  const [choice, setChoice] = useState(
    choices.find(it => it !== 'custom' && PRESETS[it] === present) ?? 'custom',
  );
  const [typed, setTyped] = useState(choice === 'custom' ? present : '');
  // An invalid schedule has no plan.
  const [settled, setSettled] = useState(
    parseBackupSchedule(present).type === 'invalid' ? usual : present,
  );
  const [run, setRun] = useState<RepairRun>();
  const wanted = choice === 'custom' ? typed.trim() : PRESETS[choice];
  const parsed = parseBackupSchedule(wanted);
  const error = parsed.type === 'invalid' ? parsed.error : undefined;
  useDebounce(
    () => error || setSettled(wanted),
    choice === 'custom' ? TYPING_MS : 0,
    [wanted],
  );
  const { details, save } = useSchedulePlan(app, subject, settled, setRun);
  const isCurrent = wanted === settled;
  const form = (
    <>
      <RadioGroup
        aria-label={t('repair.schedule.label')}
        value={choice}
        onChange={(_, value) => setChoice(value as typeof choice)}
      >
        {choices.map(it => (
          <FormControlLabel
            key={it}
            value={it}
            label={t(`repair.schedule.${it}`)}
            control={<Radio color="primary" />}
          />
        ))}
      </RadioGroup>
      {choice === 'custom' && (
        <TextField
          id={`${id}-text`}
          fullWidth
          size="small"
          variant="outlined"
          label={t('repair.schedule.text')}
          value={typed}
          error={Boolean(wanted && error)}
          helperText={
            wanted && error ? visibleText(error) : t('repair.schedule.help')
          }
          onChange={event => setTyped(event.target.value)}
        />
      )}
      {isCurrent && details}
    </>
  );
  return (
    <>
      <DialogContent dividers className={classes.content}>
        {run ? <Outcome run={run} /> : form}
      </DialogContent>
      <DialogActions>
        <Button onClick={onClose}>{t('repair.schedule.close')}</Button>
        {!run && (
          <Button
            color="primary"
            variant="contained"
            disabled={!isCurrent || !save}
            onClick={save}
          >
            {t('repair.schedule.save')}
          </Button>
        )}
      </DialogActions>
    </>
  );
}

/** Sets the schedule of a Consul's backups, of another app's snapshots, or of restore tests. */
export function ScheduleDialog(props: {
  app: App;
  present?: string;
  tests?: { schedule?: string };
  onClose: () => void;
}) {
  const { app, present, tests, onClose } = props;
  const classes = useStyles();
  const t = useText();
  const id = useId();
  const [subject, setSubject] = useState<Subject>('copies');
  return (
    <Dialog
      open
      fullWidth
      maxWidth="sm"
      classes={{ paper: classes.paper }}
      onClose={onClose}
      aria-labelledby={`${id}-title`}
    >
      <DialogTitle disableTypography>
        <Typography id={`${id}-title`} component="h2" variant="h5">
          {t('repair.schedule.open')}
        </Typography>
        <Typography variant="body2" color="textSecondary">
          {t('board.subtitle', {
            cluster: app.cluster,
            namespace: app.namespace,
            name: app.name,
          })}
        </Typography>
      </DialogTitle>
      {tests && (
        <Tabs
          aria-label={t('repair.schedule.of')}
          value={subject}
          indicatorColor="primary"
          variant="fullWidth"
          className={classes.tabs}
          onChange={(_, value) => setSubject(value)}
        >
          <Tab value="copies" label={t('repair.schedule.copies')} />
          <Tab value="tests" label={t('repair.schedule.tests')} />
        </Tabs>
      )}
      <ScheduleForm
        key={subject}
        app={app}
        subject={subject}
        present={subject === 'tests' ? tests?.schedule : present}
        onClose={onClose}
      />
    </Dialog>
  );
}
