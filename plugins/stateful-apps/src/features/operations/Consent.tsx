import Checkbox from '@material-ui/core/Checkbox';
import DialogActions from '@material-ui/core/DialogActions';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import { makeStyles } from '@material-ui/core/styles';
import TextField from '@material-ui/core/TextField';
import { RepairPlanView } from '@stateful-apps/backstage-plugin-common';
import { FormEvent, useEffect, useId, useRef } from 'react';
import { Button } from '../../components/Button';
import { toneColor } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { Approval, ConsentDraft } from './useApproval';

/** The backend's limit. */
const MAX_REASON = 500;

interface ConsentProps {
  plan: Pick<RepairPlanView, 'id' | 'loss' | 'survivors'>;
  /** The name to type, if the plan requires that. */
  setName?: string;
  draft: ConsentDraft;
  onChange: (draft: ConsentDraft) => void;
}

/** The approval form of the tab. */
export function Consent(
  props: ConsentProps & {
    /** The form's ID, for its submit button. */
    id: string;
    onApprove: () => void;
    /** Whether a form above it may have pushed it out of view. */
    scrollsIntoView: boolean;
  },
) {
  const { scrollsIntoView } = props;
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    if (scrollsIntoView) form.current?.scrollIntoView?.({ block: 'nearest' });
  }, [scrollsIntoView]);
  const onSubmit = (event: FormEvent) => {
    event.preventDefault();
    props.onApprove();
  };
  return (
    <form ref={form} id={props.id} onSubmit={onSubmit} autoComplete="off">
      <ConsentFields {...props} />
    </form>
  );
}

/** Accept the data loss, type the name and give a reason. */
export function ConsentFields({
  plan,
  setName,
  draft,
  onChange,
}: ConsentProps) {
  const t = useText();
  const id = useId();
  return (
    <>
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
          label={t(
            plan.survivors[0].isLogHidden
              ? 'repair.consent.maybeStale'
              : 'repair.consent.stale',
            { server: plan.survivors[0].name },
          )}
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
      {setName && (
        <TextField
          id={`${id}-name`}
          autoComplete="off"
          fullWidth
          margin="dense"
          variant="outlined"
          label={t('repair.consent.name')}
          helperText={t('repair.consent.nameHelp', { name: setName })}
          value={draft.name}
          onChange={event => onChange({ ...draft, name: event.target.value })}
        />
      )}
      <TextField
        id={`${id}-reason`}
        autoComplete="off"
        fullWidth
        margin="dense"
        variant="outlined"
        label={t('repair.consent.reason')}
        helperText={t('repair.consent.reasonHelp')}
        inputProps={{ maxLength: MAX_REASON }}
        value={draft.reason}
        onChange={event => onChange({ ...draft, reason: event.target.value })}
      />
    </>
  );
}

function Acceptance(props: {
  label: string;
  planId: string;
  /** ID of the plan for which the box was ticked. */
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
    root: {
      flexWrap: 'wrap',
      padding: theme.spacing(1, 3),
      gap: theme.spacing(1),
    },
    note: {
      flex: '1 1 240px',
      fontSize: '0.8125rem',
      color: toneColor('quiet', theme),
    },
  }),
  { name: 'StatefulAppsPlanActions' },
);

/**
 * The dialog's footer: the missing input, and the button that starts the
 * repair.
 */
export function PlanActions(props: {
  /** The label of the start button. */
  label: string;
  /** ID of the approval form. Omitted if the repair cannot be started. */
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
        <Button color="primary" onClick={props.onRenew}>
          {t('repair.renew')}
        </Button>
      )}
      <Button onClick={props.onClose}>{t('repair.close')}</Button>
      {form && (
        <Button
          type="submit"
          form={form}
          onClick={event => {
            // A plan that needs no consent has no form to submit.
            event.preventDefault();
            props.approval.approve();
          }}
          variant="contained"
          color="primary"
          disabled={!!missing || isExpired || isSending}
        >
          {label}
        </Button>
      )}
    </DialogActions>
  );
}
