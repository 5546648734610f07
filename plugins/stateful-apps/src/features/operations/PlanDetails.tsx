import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import { RepairPlanView } from '@stateful-apps/backstage-plugin-common';
import { nameObject } from '@stateful-apps/backstage-plugin-common/internal';
import classNames from 'classnames';
import { ReactNode, useContext, useId, useState } from 'react';
import { Collapsible } from '../../components/Collapsible';
import { CopyBlock } from '../../components/Copy';
import { EvidenceTable } from '../../components/EvidenceTable';
import { TextButton } from '../../components/TextButton';
import { ToneIcon } from '../../components/ToneIcon';
import { toneColor, useToneStyles } from '../../components/useToneStyles';
import { ServerClock, useNow } from '../../hooks/useNow';
import { useText } from '../../hooks/useText';
import { visibleSentence, visibleText } from '../../model/text';
import { GuideLinks } from '../manual/GuideLinks';
import { GuardEntry } from './GuardEntry';
import { RepairModel, repairModel } from './model/plan';
import { PlanRisks } from './PlanRisks';
import { ConsentState } from './useApproval';

const useStepEntryStyles = makeStyles(
  theme => ({
    root: { marginBottom: theme.spacing(1), overflowWrap: 'anywhere' },
    noReturn: {
      display: 'flex',
      alignItems: 'center',
      gap: theme.spacing(0.5),
      fontSize: '0.8125rem',
    },
    icon: { fontSize: '1rem' },
    expects: { fontSize: '0.8125rem', color: toneColor('quiet', theme) },
  }),
  { name: 'StatefulAppsStepEntry' },
);

/** One step of a plan. */
function StepEntry(props: {
  step: RepairModel['steps'][number];
  showsCommands: boolean;
}) {
  const { number, sentence, manual, isPointOfNoReturn } = props.step;
  const classes = useStepEntryStyles();
  const tones = useToneStyles();
  const t = useText();
  return (
    <li className={classes.root}>
      <Typography variant="body2">{sentence}</Typography>
      {isPointOfNoReturn && (
        <div className={`${classes.noReturn} ${tones.warn}`}>
          <ToneIcon tone="warn" className={classes.icon} />
          {t('repair.noReturn')}
        </div>
      )}
      {manual && props.showsCommands && (
        <>
          <CopyBlock
            title={t('repair.commands', { step: number })}
            text={manual.commands}
            copyLabel={t('repair.copy', { step: number })}
          />
          <Typography className={classes.expects}>{manual.expects}</Typography>
        </>
      )}
    </li>
  );
}

/** The time until a waiting plan can be approved. */
function Countdown(props: { until: string; madeAt: string }) {
  const t = useText();
  const ahead = useContext(ServerClock);
  const text = useNow(now => {
    const backendNow = Math.max(now + ahead, Date.parse(props.madeAt));
    const seconds = Math.ceil((Date.parse(props.until) - backendNow) / 1000);
    return seconds > 0
      ? t('repair.wait.left', { seconds: String(seconds) })
      : t('repair.wait.soon');
  });
  // A timer is not announced, so a screen reader reads the alert only once.
  return <strong role="timer">{text}</strong>;
}

const usePlanDetailsStyles = makeStyles(
  theme => ({
    alert: { marginBottom: theme.spacing(2) },
    parts: {
      display: 'grid',
      gridTemplateColumns: 'minmax(0, 1fr)',
      alignItems: 'start',
      gap: theme.spacing(2, 4),
    },
    columns: {
      [theme.breakpoints.up('md')]: {
        gridTemplateColumns: 'minmax(0, 2fr) minmax(0, 3fr)',
      },
    },
    // The approval stays in view beside a long diff or list of steps.
    approval: { [theme.breakpoints.up('md')]: { position: 'sticky', top: 0 } },
    heading: { marginBottom: theme.spacing(0.5), fontWeight: 600 },
    guards: { listStyle: 'none', margin: 0, padding: 0 },
    list: { margin: 0, paddingLeft: theme.spacing(3.5) },
    warning: { fontWeight: 600 },
    quiet: { fontSize: '0.8125rem', color: toneColor('quiet', theme) },
  }),
  { name: 'StatefulAppsPlanDetails' },
);

/** A plan: first its outcome and approval, then its changes, steps and prechecks. */
export function PlanDetails(props: {
  plan: RepairPlanView;
  /** Why the repair cannot be started from Backstage. */
  off?: string;
  isAnother: boolean;
  /** Whether the plan stops the app. */
  isOutage?: boolean;
  /** Whether the plan has no loss to describe and needs no consent. */
  isHarmless: boolean;
  /** Replaces the statement that no data is lost. */
  minorLoss?: string;
  /** Omitted if the plan cannot be approved. */
  approval?: ConsentState;
  /** Shown below the outcome. */
  confirmation?: ReactNode;
  /** Shown below the possible data loss. */
  children?: ReactNode;
}) {
  const { plan, off, isAnother, children } = props;
  const classes = usePlanDetailsStyles();
  const t = useText();
  const model = repairModel(plan, t);
  const { waitsUntil } = model;
  const isByHand = off !== undefined && !waitsUntil;
  const hasOutcome = !model.isRefused && !props.isHarmless;
  return (
    <>
      {isAnother && (
        <Alert className={classes.alert} severity="warning">
          {t('repair.another')}
        </Alert>
      )}
      <Alert
        className={classes.alert}
        severity={model.isRefused || props.isOutage ? 'warning' : 'info'}
      >
        {waitsUntil && (
          <>
            <Countdown until={waitsUntil} madeAt={plan.madeAt} />{' '}
          </>
        )}
        <GuideLinks text={model.headline} />
        {model.warning && !isByHand && (
          <div className={classes.warning}>{model.warning}</div>
        )}
        {plan.notes && (
          <ul className={classes.list}>
            {plan.notes.map(note => (
              <li key={note}>
                <GuideLinks text={visibleSentence(note)} />
              </li>
            ))}
          </ul>
        )}
      </Alert>
      {off !== undefined && !plan.refusedBy && (
        <Alert className={classes.alert} severity="info">
          <GuideLinks text={t('repair.off', { why: visibleText(off) })} />
        </Alert>
      )}
      {props.confirmation}
      <PlanRisks plan={plan} approval={props.approval} />
      <div
        className={classNames(classes.parts, { [classes.columns]: hasOutcome })}
      >
        {hasOutcome && (
          <Part
            title={
              model.loss
                ? t(waitsUntil ? 'repair.wait.loss' : 'repair.loss')
                : t('repair.approval')
            }
            className={classes.approval}
          >
            <Typography variant="body2" gutterBottom>
              {model.loss?.sentence ??
                props.minorLoss ??
                t(
                  plan.risks || plan.notes
                    ? 'repair.noOtherLoss'
                    : 'repair.noLoss',
                )}
            </Typography>
            {!!model.loss?.evidence.length && (
              <Collapsible
                show={t('board.whyShow', { count: model.loss.evidence.length })}
                hide={t('board.whyHide')}
              >
                <EvidenceTable evidence={model.loss.evidence} />
              </Collapsible>
            )}
            {children}
          </Part>
        )}
        <div className={classes.parts}>
          {plan.changes?.map(change => {
            const object = nameObject(change.object);
            return (
              <div key={object}>
                <CopyBlock
                  isDiff
                  title={t('repair.settings.diff', { object })}
                  text={change.diff.join('\n')}
                  copyLabel={t('repair.settings.copy', { object })}
                />
              </div>
            );
          })}
          {model.steps.length > 0 && (
            <Steps model={model} isByHand={isByHand} />
          )}
          <Prechecks model={model} />
        </div>
      </div>
    </>
  );
}

function Steps(props: { model: RepairModel; isByHand: boolean }) {
  const { steps, untouched, waitsUntil } = props.model;
  const classes = usePlanDetailsStyles();
  const t = useText();
  const [isOpen = props.isByHand, setOpen] = useState<boolean>();
  return (
    <Part title={t(waitsUntil ? 'repair.wait.steps' : 'repair.steps')}>
      {steps.some(step => step.manual) && (
        <TextButton aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {t(isOpen ? 'repair.hideAllCommands' : 'repair.showCommands')}
        </TextButton>
      )}
      <ol className={classes.list}>
        {steps.map(step => (
          <StepEntry key={step.number} step={step} showsCommands={isOpen} />
        ))}
      </ol>
      {untouched && (
        <Typography className={classes.quiet}>{untouched}</Typography>
      )}
    </Part>
  );
}

/** The prechecks that block the plan, and what was not checked. The rest is collapsed. */
function Prechecks(props: { model: RepairModel }) {
  const { guards, notChecked, isRefused } = props.model;
  const classes = usePlanDetailsStyles();
  const t = useText();
  const list = (isBlocking: boolean) => (
    <ul className={classes.guards}>
      {guards
        .filter(guard => guard.isBlocking === isBlocking)
        .map(({ key, ...guard }) => (
          <GuardEntry key={key} guard={guard} />
        ))}
    </ul>
  );
  return (
    <Part title={t('repair.guards')}>
      {isRefused && list(true)}
      {guards.some(guard => !guard.isBlocking) && (
        <Collapsible
          show={
            isRefused
              ? t('repair.showOtherGuards')
              : t('repair.showGuards', { count: guards.length })
          }
          hide={t('repair.hideGuards')}
        >
          {list(false)}
        </Collapsible>
      )}
      {notChecked.length > 0 && (
        <>
          <Typography variant="subtitle2" component="p">
            {t('repair.notChecked')}
          </Typography>
          <ul className={classes.list}>
            {notChecked.map(sentence => (
              <Typography key={sentence} variant="body2" component="li">
                {sentence}
              </Typography>
            ))}
          </ul>
        </>
      )}
    </Part>
  );
}

function Part(props: {
  title: string;
  className?: string;
  children: ReactNode;
}) {
  const classes = usePlanDetailsStyles();
  const id = useId();
  return (
    <section aria-labelledby={id} className={props.className}>
      <Typography
        id={id}
        component="h3"
        variant="subtitle1"
        className={classes.heading}
      >
        {props.title}
      </Typography>
      {props.children}
    </section>
  );
}
