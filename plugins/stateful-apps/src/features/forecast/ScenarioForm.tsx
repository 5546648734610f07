import Checkbox from '@material-ui/core/Checkbox';
import FormControl from '@material-ui/core/FormControl';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import FormGroup from '@material-ui/core/FormGroup';
import FormLabel from '@material-ui/core/FormLabel';
import TextField from '@material-ui/core/TextField';
import { AppView } from '@stateful-apps/backstage-plugin-common';
import { useId } from 'react';
import { useText } from '../../hooks/useText';
import { ChoiceSelect } from '../../components/ChoiceSelect';
import {
  draftQuestion,
  MAX_REPLICAS,
  QuestionDraft,
} from '../../viewModel/draftQuestion';

interface DetailsProps {
  view: AppView;
  draft: QuestionDraft;
  onChange: (draft: QuestionDraft) => void;
}

/** Which pods, which node or which size the question is about. */
export function ScenarioFields(props: DetailsProps) {
  switch (props.draft.type) {
    case 'lose-pods':
    case 'delete-pods':
      return <Pods {...props} />;
    case 'lose-node':
    case 'drain-node':
      return <Node {...props} />;
    case 'scale':
      return <Replicas {...props} />;
    default:
      return null;
  }
}

function Pods({ view, draft, onChange }: DetailsProps) {
  const t = useText();
  const { ordinals } = draft;
  return (
    <FormControl component="fieldset" margin="normal">
      <FormLabel component="legend">{t('whatIf.pods')}</FormLabel>
      <FormGroup row>
        {view.identities.map(({ ordinal, name }) => (
          <FormControlLabel
            key={ordinal}
            label={name}
            control={
              <Checkbox
                color="primary"
                size="small"
                checked={ordinals.includes(ordinal)}
                onChange={(_, isChecked) =>
                  onChange({
                    ...draft,
                    ordinals: isChecked
                      ? [...ordinals, ordinal].sort((a, b) => a - b)
                      : ordinals.filter(each => each !== ordinal),
                  })
                }
              />
            }
          />
        ))}
      </FormGroup>
    </FormControl>
  );
}

function Node({ view, draft, onChange }: DetailsProps) {
  const t = useText();
  const id = useId();
  const nodes = new Set(
    view.identities.flatMap(({ place }) => place?.node ?? []),
  );
  return (
    <ChoiceSelect
      id={id}
      label={t('whatIf.node')}
      value={nodes.has(draft.node) ? draft.node : undefined}
      choices={[...nodes].sort().map(node => ({ value: node, label: node }))}
      help={nodes.size === 0 ? t('whatIf.noNode') : ''}
      onChange={node => onChange({ ...draft, node })}
    />
  );
}

function Replicas({ view, draft, onChange }: DetailsProps) {
  const t = useText();
  const id = useId();
  return (
    <TextField
      id={id}
      type="number"
      margin="normal"
      label={t('whatIf.replicas')}
      value={draft.replicas}
      error={!draftQuestion(draft)}
      helperText={t('whatIf.replicasHelp', {
        most: String(MAX_REPLICAS),
        now: String(view.set.replicas),
      })}
      inputProps={{ min: 0, max: MAX_REPLICAS }}
      onChange={event => onChange({ ...draft, replicas: event.target.value })}
    />
  );
}
