import Typography from '@material-ui/core/Typography';
import { makeStyles } from '@material-ui/core/styles';
import { ServerViewsView } from '@stateful-apps/backstage-plugin-common';
import { useText } from '../../hooks/useText';
import { formatTime } from '../../viewModel/formatTime';
import { serverViewsModel } from './model';
import { ToneIcon } from '../../components/ToneIcon';
import { toneColor, useToneStyles } from '../../components/useToneStyles';
import { AnswersTable } from './AnswersTable';

const useStyles = makeStyles(
  theme => ({
    summary: {
      display: 'flex',
      gap: theme.spacing(1),
      fontSize: '0.9375rem',
    },
    icon: { fontSize: '1.25rem', flex: 'none', marginTop: 2 },
    asOf: { fontSize: '0.8125rem', color: toneColor('quiet', theme) },
    title: { margin: theme.spacing(2, 0, 0.5), fontSize: '0.875rem' },
    list: {
      margin: 0,
      paddingLeft: theme.spacing(2.5),
      maxWidth: 860,
      fontSize: '0.8125rem',
      overflowWrap: 'anywhere',
      '& li': { marginBottom: theme.spacing(1) },
    },
    explanation: { display: 'block', color: toneColor('quiet', theme) },
  }),
  { name: 'StatefulAppsSideBySide' },
);

/** The differences first, then everything that was said. */
export function ServerComparison({ views }: { views: ServerViewsView }) {
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  const model = serverViewsModel(views, t);
  const { summary, differences, sights, raft, notTold } = model;
  const title = (text: string) => (
    <Typography variant="subtitle2" component="h4" className={classes.title}>
      {text}
    </Typography>
  );
  return (
    <>
      <Typography className={classes.summary}>
        <ToneIcon
          tone={summary.tone}
          className={`${classes.icon} ${tones[summary.tone]}`}
        />
        {summary.text}
      </Typography>
      <Typography className={classes.asOf}>
        {t('serverViews.asOf', { time: formatTime(views.asOf) })}
      </Typography>
      {differences.length > 0 && (
        <>
          {title(t('serverViews.differences'))}
          <ul className={classes.list}>
            {differences.map(({ key, sentence, explanation }) => (
              <li key={key}>
                {sentence}
                <span className={classes.explanation}>{explanation}</span>
              </li>
            ))}
          </ul>
        </>
      )}
      {[sights, raft].map(
        table =>
          table && (
            <div key={table.title}>
              {title(table.title)}
              <AnswersTable table={table} />
            </div>
          ),
      )}
      {notTold.length > 0 && (
        <>
          {title(t('serverViews.notTold'))}
          <ul className={classes.list}>
            {notTold.map(text => (
              <li key={text}>{text}</li>
            ))}
          </ul>
        </>
      )}
    </>
  );
}
