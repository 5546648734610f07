import Button from '@material-ui/core/Button';
import Checkbox from '@material-ui/core/Checkbox';
import DialogActions from '@material-ui/core/DialogActions';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import { makeStyles } from '@material-ui/core/styles';
import TextField from '@material-ui/core/TextField';
import { RepairPlanView } from '@stateful-apps/backstage-plugin-common';
import { FormEvent, useId } from 'react';
import { toneColor } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { Approval } from './useApproval';

/** As much as the backend keeps. */
const MAX_REASON = 500;

/** What somebody has to give before a plan is carried out. */
export interface ConsentDraft {
  /** Id of the plan whose loss is accepted: that of another one is not. */
  acceptsLossOf?: string;
  /** The same for a survivor that is stale. */
  acceptsStaleOf?: string;
  /** The same for a backup of an app with another owner. */
  acceptsForeignOf?: string;
  name: string;
  reason: string;
}

/** Where the loss is accepted, the name typed and a reason given. */
export function Consent(props: {
  /** Of the form, for the button that submits it. */
  id: string;
  plan: Pick<RepairPlanView, 'id' | 'loss' | 'survivors'>;
  setName: string;
  draft: ConsentDraft;
  onChange: (draft: ConsentDraft) => void;
  onApprove: () => void;
}) {
  const { plan, setName, draft, onChange } = props;
  const t = useText();
  const id = useId();
  const onSubmit = (event: FormEvent) => {
    event.preventDefault();
    props.onApprove();
  };
  return (
    <form id={props.id} onSubmit={onSubmit} autoComplete="off">
      {plan.loss && (
        <Acceptance
          label={t('repair.consent.loss')}
          planId={plan.id}
          acceptedId={draft.acceptsLossOf}
          onChange={acceptsLossOf => onChange({ ...draft, acceptsLossOf })}
        />
      )}
      {plan.loss?.isSurvivorStale && (
        <Acceptance
          label={t('repair.consent.stale', { server: plan.survivors[0].name })}
          planId={plan.id}
          acceptedId={draft.acceptsStaleOf}
          onChange={acceptsStaleOf => onChange({ ...draft, acceptsStaleOf })}
        />
      )}
      {plan.loss?.isForeignBackup && (
        <Acceptance
          label={t('backups.restore.foreign')}
          planId={plan.id}
          acceptedId={draft.acceptsForeignOf}
          onChange={acceptsForeignOf =>
            onChange({ ...draft, acceptsForeignOf })
          }
        />
      )}
      <TextField
        id={`${id}-name`}
        fullWidth
        margin="dense"
        variant="outlined"
        label={t('repair.consent.name')}
        helperText={t('repair.consent.nameHelp', { name: setName })}
        value={draft.name}
        onChange={event => onChange({ ...draft, name: event.target.value })}
      />
      <TextField
        id={`${id}-reason`}
        fullWidth
        margin="dense"
        variant="outlined"
        label={t('repair.consent.reason')}
        helperText={t('repair.consent.reasonHelp')}
        inputProps={{ maxLength: MAX_REASON }}
        value={draft.reason}
        onChange={event => onChange({ ...draft, reason: event.target.value })}
      />
    </form>
  );
}

function Acceptance(props: {
  label: string;
  planId: string;
  /** Id of the plan for which it was ticked. */
  acceptedId?: string;
  onChange: (acceptedId?: string) => void;
}) {
  const { label, planId, acceptedId, onChange } = props;
  return (
    <div>
      <FormControlLabel
        label={label}
        control={
          <Checkbox
            color="primary"
            checked={acceptedId === planId}
            onChange={(_, isAccepted) =>
              onChange(isAccepted ? planId : undefined)
            }
          />
        }
      />
    </div>
  );
}

const useStyles = makeStyles(
  theme => ({
    root: { padding: theme.spacing(1, 3), gap: theme.spacing(1) },
    note: { flex: 1, fontSize: '0.8125rem', color: toneColor('quiet', theme) },
    button: { textTransform: 'none' },
  }),
  { name: 'StatefulAppsPlanActions' },
);

/** What is still missing before it can begin, and the button by which it does. */
export function PlanActions(props: {
  /** Of the button that begins. */
  label: string;
  /** Id of the form with the consent; left out where nobody can begin it. */
  form?: string;
  approval: Approval;
  onRenew: () => void;
  onClose: () => void;
}) {
  const { label, form } = props;
  const { missing, isExpired, isSending } = props.approval;
  const classes = useStyles();
  const t = useText();
  return (
    <DialogActions className={classes.root}>
      {form && (
        <span className={classes.note} role="status">
          {isExpired ? t('repair.expired') : missing}
        </span>
      )}
      {form && isExpired && (
        <Button
          className={classes.button}
          color="primary"
          onClick={props.onRenew}
        >
          {t('repair.renew')}
        </Button>
      )}
      <Button className={classes.button} onClick={props.onClose}>
        {t('repair.close')}
      </Button>
      {form && (
        <Button
          type="submit"
          form={form}
          variant="contained"
          color="primary"
          className={classes.button}
          disabled={!!missing || isExpired || isSending}
        >
          {label}
        </Button>
      )}
    </DialogActions>
  );
}
