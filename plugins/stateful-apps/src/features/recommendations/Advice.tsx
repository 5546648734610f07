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
import { Collapsible } from '../../components/Collapsible';
import { Section } from '../../components/Section';
import { Sentence } from '../../components/Time';
import { useAppQuery } from '../../hooks/useAppQuery';
import { useText } from '../../hooks/useText';
import { visibleSentence, visibleText } from '../../model/text';
import { AdviceEntry } from './AdviceEntry';
import { adviceModel } from './model';

const fetchAdvice = (api: StatefulAppsApi, app: AppRef) => api.getAdvice(app);

const useStyles = makeStyles(
  theme => ({
    list: { listStyle: 'none', margin: 0, padding: 0 },
    alert: { margin: theme.spacing(1, 0) },
    notChecked: { margin: 0, paddingLeft: theme.spacing(2.5) },
  }),
  { name: 'StatefulAppsAdviceList' },
);

/** The recommendations, followed by the skipped checks and their reasons. */
export function Advice(props: { view: AppView }) {
  const { ref: app, advice, set, notLive } = props.view;
  const t = useText();
  // Reload when the counts, the StatefulSet or the readable resources change.
  const mark = JSON.stringify([
    advice,
    set.updateRevision ?? set.currentRevision,
    set.replicas,
    notLive.map(({ resource, state }) => [resource, state]),
  ]);
  const answer = useAppQuery(app, mark, fetchAdvice);
  return (
    <Section title={t('advice.title')} isTitleHidden>
      <AsyncContent answer={answer} of="advice">
        {found => <LoadedAdvice advice={found} />}
      </AsyncContent>
    </Section>
  );
}

function LoadedAdvice({ advice }: { advice: AdviceView }) {
  const classes = useStyles();
  const t = useText();
  const { notChecked, source, asOf, annotationError } = advice;
  // The app's header names the tool that manages it.
  const all = advice.items.filter(it => it.reason !== 'ManagedBySource');
  const items = all.filter(it => !it.isDismissed);
  const dismissed = all.filter(it => it.isDismissed);
  const total = String(dismissed.length);
  const none = notChecked.length > 0 ? 'advice.noneOfChecked' : 'advice.none';
  const list = (shown: AdviceView['items']) => (
    <ul className={classes.list}>
      {adviceModel({ ...advice, items: shown }, t).map(entry => (
        <AdviceEntry key={entry.key} entry={entry} />
      ))}
    </ul>
  );
  return (
    <>
      {annotationError && (
        <Alert className={classes.alert} severity="warning">
          {visibleSentence(annotationError)}
        </Alert>
      )}
      {source && items.length > 0 && (
        <Alert className={classes.alert} severity="info">
          {t('advice.source', {
            tool: source.tool,
            name: visibleText(source.name),
          })}
        </Alert>
      )}
      {items.length === 0 ? (
        <Typography variant="body2">
          {t(dismissed.length > 0 ? 'advice.allDismissed' : none)}
        </Typography>
      ) : (
        list(items)
      )}
      {dismissed.length > 0 && (
        <Collapsible
          show={t('advice.showDismissed', { total })}
          hide={t('advice.hideDismissed', { total })}
        >
          {list(dismissed)}
        </Collapsible>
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
      <Typography variant="body2" color="textSecondary">
        <Sentence text={t('advice.asOf', { time: asOf })} />
      </Typography>
    </>
  );
}
