import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import {
  AppView,
  ForecastQuestion,
} from '@stateful-apps/backstage-plugin-common';
import { FormEvent, useId, useState } from 'react';
import { useText } from '../../hooks/useText';
import { ChoiceSelect } from '../ChoiceSelect';
import { draftQuestion, firstDraft } from '../../viewModel/draftQuestion';
import { ForecastAnswer } from '../../features/forecast/ForecastAnswer';
import { ScenarioFields } from '../../features/forecast/ScenarioForm';

const TYPES: ReadonlyArray<ForecastQuestion['type']> = [
  'lose-pods',
  'delete-pods',
  'lose-node',
  'drain-node',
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

/** The question, and below it what would happen. */
export function ScenarioForm({ view }: { view: AppView }) {
  const classes = useStyles();
  const t = useText();
  const id = useId();
  const [draft, setDraft] = useState(() => firstDraft(view));
  const [asked, setAsked] = useState<ForecastQuestion>();
  const question = draftQuestion(draft);
  const ask = (event: FormEvent) => {
    event.preventDefault();
    setAsked(question);
  };
  return (
    <>
      <form onSubmit={ask}>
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
      {/* Another question is another answer: nothing of the last one stays. */}
      {asked && JSON.stringify(asked) === JSON.stringify(question) && (
        <ForecastAnswer
          key={JSON.stringify(asked)}
          view={view}
          question={asked}
        />
      )}
    </>
  );
}
