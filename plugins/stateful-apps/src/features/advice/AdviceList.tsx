import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import {
  AdviceView,
  AppRef,
  AppView,
} from '@stateful-apps/backstage-plugin-common';
import { StatefulAppsApi } from '../../api';
import { AsyncContent } from '../../components/AsyncContent';
import { QueryResult, useAppQuery } from '../../hooks/useAppQuery';
import { useText } from '../../hooks/useText';
import { formatTime } from '../../model/format';
import { visibleSentence, visibleText } from '../../model/text';
import { AdviceEntry } from './AdviceEntry';
import { adviceModel } from './model';

const fetchAdvice = (api: StatefulAppsApi, app: AppRef) => api.getAdvice(app);

/** An app's recommendations, reloaded whenever `mark` changes. */
function useAdvice(app: AppRef, mark: string): QueryResult<AdviceView> {
  return useAppQuery(app, mark, fetchAdvice);
}

const useStyles = makeStyles(
  theme => ({
    list: { listStyle: 'none', margin: 0, padding: 0 },
    alert: { margin: theme.spacing(1, 0) },
    notChecked: { margin: 0, paddingLeft: theme.spacing(2.5) },
  }),
  { name: 'StatefulAppsAdviceList' },
);

/** The recommendations, followed by the skipped checks and their reasons. */
export function AdviceList(props: { view: AppView }) {
  const { ref: app, advice, set, notLive } = props.view;
  // Reload when the counts, the StatefulSet or the readable resources change.
  const mark = JSON.stringify([
    advice,
    set.updateRevision ?? set.currentRevision,
    set.replicas,
    notLive.map(({ resource, state }) => [resource, state]),
  ]);
  return (
    <AsyncContent answer={useAdvice(app, mark)} of="advice">
      {found => <LoadedAdvice advice={found} />}
    </AsyncContent>
  );
}

function LoadedAdvice({ advice }: { advice: AdviceView }) {
  const classes = useStyles();
  const t = useText();
  const { items, notChecked, source, asOf } = advice;
  return (
    <>
      {source && (
        <Alert className={classes.alert} severity="info">
          {t('advice.source', {
            tool: source.tool,
            name: visibleText(source.name),
          })}
        </Alert>
      )}
      <Typography variant="body2" color="textSecondary">
        {t('advice.asOf', { time: formatTime(asOf) })}
      </Typography>
      {items.length === 0 ? (
        <Typography variant="body2">
          {t(notChecked.length > 0 ? 'advice.noneOfChecked' : 'advice.none')}
        </Typography>
      ) : (
        <ul className={classes.list}>
          {adviceModel(advice, t).map(({ key, ...entry }) => (
            <AdviceEntry key={key} entry={{ key, ...entry }} />
          ))}
        </ul>
      )}
      {notChecked.length > 0 && (
        <>
          <Typography variant="subtitle2" component="h4">
            {t('advice.notChecked')}
          </Typography>
          <ul className={classes.notChecked}>
            {notChecked.map(({ reason, why }) => (
              <Typography key={reason} component="li" variant="body2">
                {visibleSentence(why)}
              </Typography>
            ))}
          </ul>
        </>
      )}
    </>
  );
}
