import Typography from '@material-ui/core/Typography';
import { makeStyles } from '@material-ui/core/styles';
import {
  AppView,
  ForecastQuestion,
  ForecastView,
} from '@stateful-apps/backstage-plugin-common';
import { AsyncContent } from '../../components/AsyncContent';
import { SmallTable } from '../../components/SmallTable';
import { ToneIcon } from '../../components/ToneIcon';
import { toneColor, useToneStyles } from '../../components/useToneStyles';
import { Sentence } from '../../components/Time';
import { useText } from '../../hooks/useText';
import { forecastModel } from './model';
import { useForecast } from './useForecast';

const useStyles = makeStyles(
  theme => ({
    end: {
      display: 'flex',
      gap: theme.spacing(1),
      margin: theme.spacing(2, 0, 0.5),
      maxWidth: 860,
      fontSize: '0.9375rem',
      overflowWrap: 'anywhere',
    },
    icon: { fontSize: '1.25rem', flex: 'none', marginTop: 2 },
    word: { fontWeight: 700 },
    asOf: { fontSize: '0.8125rem', color: toneColor('quiet', theme) },
    notKnown: { margin: 0, paddingLeft: theme.spacing(2.5) },
  }),
  { name: 'StatefulAppsForecastAnswer' },
);

/** A forecast's outcome, and the steps that lead to it. */
export function ForecastAnswer(props: {
  view: AppView;
  question: ForecastQuestion;
}) {
  const answer = useForecast(props.view, props.question);
  return (
    <AsyncContent answer={answer} of="whatIf">
      {forecast => <ForecastResult forecast={forecast} />}
    </AsyncContent>
  );
}

function ForecastResult({ forecast }: { forecast: ForecastView }) {
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  const model = forecastModel(forecast, t);
  const { tone, word, sentence, columns, rows, notKnown } = model;
  return (
    <>
      <Typography className={classes.end} role="status">
        <ToneIcon tone={tone} className={`${classes.icon} ${tones[tone]}`} />
        <span>
          <span className={`${classes.word} ${tones[tone]}`}>{word}.</span>{' '}
          {sentence}
        </span>
      </Typography>
      <Typography className={classes.asOf}>
        <Sentence text={t('whatIf.asOf', { time: forecast.asOf })} />{' '}
        {forecast.notChecked
          ?.map(what => t('whatIf.notChecked', { what }))
          .join(' ')}
      </Typography>
      {rows.length > 0 && (
        <SmallTable label={t('whatIf.steps')} columns={columns} rows={rows} />
      )}
      {notKnown.length > 0 && (
        <>
          <Typography variant="subtitle2" component="h4">
            {t('whatIf.notKnown')}
          </Typography>
          <ul className={classes.notKnown}>
            {notKnown.map(why => (
              <Typography key={why} component="li" variant="body2">
                {why}
              </Typography>
            ))}
          </ul>
        </>
      )}
    </>
  );
}
