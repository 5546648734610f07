import Checkbox from '@material-ui/core/Checkbox';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import TextField from '@material-ui/core/TextField';
import { RepairPlanView } from '@stateful-apps/backstage-plugin-common';
import { FormEvent, useId } from 'react';
import { useText } from '../../hooks/useText';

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
