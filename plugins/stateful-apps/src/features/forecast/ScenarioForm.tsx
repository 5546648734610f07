import Button from '@material-ui/core/Button';
import Checkbox from '@material-ui/core/Checkbox';
import FormControl from '@material-ui/core/FormControl';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import FormGroup from '@material-ui/core/FormGroup';
import FormLabel from '@material-ui/core/FormLabel';
import { makeStyles } from '@material-ui/core/styles';
import TextField from '@material-ui/core/TextField';
import {
  AppView,
  ForecastQuestion,
} from '@stateful-apps/backstage-plugin-common';
import { FormEvent, useId, useMemo, useState } from 'react';
import { useSearchParams } from 'react-router-dom';
import { ChoiceSelect } from '../../components/ChoiceSelect';
import { useText } from '../../hooks/useText';
import { ForecastAnswer } from './ForecastAnswer';
import {
  draftQuestion,
  firstDraft,
  MAX_REPLICAS,
  QuestionDraft,
} from './model';

interface DetailsProps {
  view: AppView;
  draft: QuestionDraft;
  onChange: (draft: QuestionDraft) => void;
}

/** The scenario's pods, node, zone or replica count. */
function ScenarioFields(props: DetailsProps) {
  switch (props.draft.type) {
    case 'lose-pods':
    case 'delete-pods':
      return <Pods {...props} />;
    case 'lose-node':
    case 'drain-node':
      return <Place {...props} of="node" />;
    case 'zone-outage':
      return <Place {...props} of="zone" />;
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

function Place({
  view,
  draft,
  onChange,
  of,
}: DetailsProps & { of: 'node' | 'zone' }) {
  const t = useText();
  const id = useId();
  const names = new Set(
    view.identities.flatMap(({ place }) => place?.[of] ?? []),
  );
  const none = t(of === 'node' ? 'whatIf.noNode' : 'whatIf.noZone');
  return (
    <ChoiceSelect
      id={id}
      label={t(`whatIf.${of}`)}
      value={names.has(draft[of]) ? draft[of] : undefined}
      choices={[...names].sort().map(name => ({ value: name, label: name }))}
      help={names.size === 0 ? none : ''}
      onChange={name => onChange({ ...draft, [of]: name })}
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

const TYPES: ReadonlyArray<ForecastQuestion['type']> = [
  'lose-pods',
  'delete-pods',
  'lose-node',
  'drain-node',
  'replace-nodes',
  'zone-outage',
  'scale',
  'roll-out',
];

const useStyles = makeStyles(
  theme => ({
    form: {
      display: 'flex',
      flexWrap: 'wrap',
      alignItems: 'flex-start',
      gap: theme.spacing(0, 3),
      maxWidth: 900,
    },
    type: { flex: '1 1 240px' },
    details: { flex: '2 1 300px' },
    button: { textTransform: 'none' },
  }),
  { name: 'StatefulAppsQuestions' },
);

/** The scenario of `?scenario=drain-node&target=node-1`. */
function readDraft(
  parameters: URLSearchParams,
  draft: QuestionDraft,
): QuestionDraft {
  const type = TYPES.find(it => it === parameters.get('scenario'));
  const target = parameters.get('target') ?? '';
  if (!type) return draft;
  return {
    ...draft,
    type,
    ...(type.endsWith('-pods') && {
      ordinals: target.match(/\d+/g)?.map(Number) ?? [],
    }),
    ...(type.endsWith('-node') && { node: target }),
    ...(type === 'zone-outage' && { zone: target }),
    ...(type === 'scale' && { replicas: target }),
  };
}

/** The scenario form, with its forecast below it. */
export function ScenarioForm({ view }: { view: AppView }) {
  const classes = useStyles();
  const t = useText();
  const id = useId();
  const [parameters, setParameters] = useSearchParams();
  const [draft, setDraft] = useState(() =>
    readDraft(parameters, firstDraft(view)),
  );
  const submitted =
    parameters.has('scenario') && draftQuestion(readDraft(parameters, draft));
  const question = useMemo(() => draftQuestion(draft), [draft]);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const { type, ...target } = question!;
    const next = new URLSearchParams(parameters);
    next.set('scenario', type);
    next.set('target', Object.values(target).join());
    setParameters(next, { replace: true });
  };
  return (
    <>
      <form onSubmit={submit}>
        <div className={classes.form}>
          <div className={classes.type}>
            <ChoiceSelect
              id={`${id}-type`}
              label={t('whatIf.question')}
              value={draft.type}
              choices={TYPES.map(value => ({
                value,
                label: t(`whatIf.type.${value}`),
              }))}
              help={t(`whatIf.help.${draft.type}`)}
              onChange={type =>
                setDraft({ ...draft, type: type as ForecastQuestion['type'] })
              }
            />
          </div>
          <div className={classes.details}>
            <ScenarioFields view={view} draft={draft} onChange={setDraft} />
          </div>
        </div>
        <Button
          type="submit"
          variant="outlined"
          color="primary"
          className={classes.button}
          disabled={!question}
        >
          {t('whatIf.ask')}
        </Button>
      </form>
      {/* The key resets the forecast, so that a new scenario never shows the previous result. */}
      {submitted && JSON.stringify(submitted) === JSON.stringify(question) && (
        <ForecastAnswer
          key={JSON.stringify(submitted)}
          view={view}
          question={question!}
        />
      )}
    </>
  );
}
