import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import {
  AppRef,
  AppView,
  ServerViewsView,
} from '@stateful-apps/backstage-plugin-common';
import { StatefulAppsApi } from '../../api';
import { AsyncContent } from '../../components/AsyncContent';
import { Section } from '../../components/Section';
import { ToneIcon } from '../../components/ToneIcon';
import { toneColor, useToneStyles } from '../../components/useToneStyles';
import { Sentence } from '../../components/Time';
import { QueryResult, useAppQuery } from '../../hooks/useAppQuery';
import { useText } from '../../hooks/useText';
import { AnswersTable } from './AnswersTable';
import { serverViewsModel } from './model';

const fetchServerViews = (api: StatefulAppsApi, app: AppRef) =>
  api.getServerViews(app);

/** Each server's own view, reloaded with each revision of the app. */
function useServerViews(
  app: AppRef,
  revision: number,
): QueryResult<ServerViewsView> {
  return useAppQuery(app, revision, fetchServerViews);
}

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

/** The differences between the servers, followed by their full responses. */
function ServerComparison({ views }: { views: ServerViewsView }) {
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
        <Sentence text={t('serverViews.asOf', { time: views.asOf })} />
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

/** Each Consul server's own view of gossip and Raft. */
export function ServerViews({ view }: { view: AppView }) {
  const t = useText();
  if (view.kind !== 'consul') return null;
  return (
    <Section title={t('serverViews.title')}>
      <LoadedViews view={view} />
    </Section>
  );
}

function LoadedViews({ view }: { view: AppView }) {
  return (
    <AsyncContent
      answer={useServerViews(view.ref, view.revision)}
      of="serverViews"
    >
      {views => <ServerComparison views={views} />}
    </AsyncContent>
  );
}
