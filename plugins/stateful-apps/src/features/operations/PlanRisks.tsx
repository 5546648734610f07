import Checkbox from '@material-ui/core/Checkbox';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import AlertTitle from '@material-ui/lab/AlertTitle';
import { RepairPlanView } from '@stateful-apps/backstage-plugin-common';
import { useId } from 'react';
import { InlineCode } from '../../components/InlineCode';
import { useText } from '../../hooks/useText';
import { visibleSentence } from '../../model/text';
import { risksToAccept } from './model/plan';
import { Approval } from './useApproval';

const useStyles = makeStyles(
  theme => ({
    root: { marginBottom: theme.spacing(2), overflowWrap: 'anywhere' },
    list: {
      display: 'grid',
      gap: theme.spacing(1),
      listStyle: 'none',
      margin: 0,
      padding: 0,
    },
  }),
  { name: 'StatefulAppsPlanRisks' },
);

/** What remains to do in the tool that deploys the app. */
export function FollowUp({ tasks = [] }: { tasks?: string[] }) {
  const classes = useStyles();
  const t = useText();
  if (tasks.length === 0) return null;
  return (
    <Alert className={classes.root} severity="info" role="note">
      <AlertTitle>{t('repair.followUp')}</AlertTitle>
      <ul className={classes.list}>
        {tasks.map(task => (
          <li key={task}>
            <InlineCode text={visibleSentence(task)} />
          </li>
        ))}
      </ul>
    </Alert>
  );
}

/** A plan's risks. With `approval`, each has a checkbox that accepts it. */
export function PlanRisks(props: {
  plan: Pick<RepairPlanView, 'id' | 'risks' | 'followUp'>;
  approval?: Pick<Approval, 'draft' | 'setDraft'>;
}) {
  const { plan, approval } = props;
  const classes = useStyles();
  const t = useText();
  const id = useId();
  const risks = risksToAccept(plan);
  const task = plan.risks?.find(it => it.code === 'FieldManaged');
  // That risk has the same task, and says how Helm's conflict is resolved.
  const followUp = <FollowUp tasks={task ? [task.sentence] : plan.followUp} />;
  if (risks.length === 0) return followUp;
  const accepted = approval?.draft.acceptsRiskOf;
  const accept = (code: string, isAccepted: boolean) =>
    approval?.setDraft({
      ...approval.draft,
      acceptsRiskOf: { ...accepted, [code]: isAccepted ? plan.id : undefined },
    });
  return (
    <>
      <Alert
        className={classes.root}
        severity="warning"
        role="group"
        aria-labelledby={id}
      >
        <AlertTitle id={id}>
          {t(approval ? 'repair.consent.risks' : 'repair.risks')}
        </AlertTitle>
        <ul className={classes.list}>
          {risks.map(({ code, sentence }) => {
            const label = (
              <Typography variant="body2" component="span">
                <InlineCode text={visibleSentence(sentence)} />
              </Typography>
            );
            return (
              <li key={code}>
                {approval ? (
                  <FormControlLabel
                    label={label}
                    control={
                      <Checkbox
                        color="primary"
                        checked={accepted?.[code] === plan.id}
                        onChange={(_, isAccepted) => accept(code, isAccepted)}
                      />
                    }
                  />
                ) : (
                  label
                )}
              </li>
            );
          })}
        </ul>
      </Alert>
      {followUp}
    </>
  );
}
