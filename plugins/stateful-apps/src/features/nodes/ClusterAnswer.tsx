import { Link } from '@backstage/core-components';
import { useApi } from '@backstage/core-plugin-api';
import Paper from '@material-ui/core/Paper';
import Typography from '@material-ui/core/Typography';
import {
  AppForecast,
  ClusterForecastView,
} from '@stateful-apps/backstage-plugin-common';
import { labelsOf } from '@stateful-apps/backstage-plugin-common/internal';
import { useEffect, useId, useRef, useState } from 'react';
import { statefulAppsApiRef } from '../../api';
import { AsyncContent } from '../../components/AsyncContent';
import { Owners } from '../../components/Owners';
import { SmallTable } from '../../components/SmallTable';
import { TextButton } from '../../components/TextButton';
import { Sentence } from '../../components/Time';
import { useText } from '../../hooks/useText';
import { visibleSentence, visibleText } from '../../model/text';
import { appName, boardPath, subjectOf, UrlQuestion } from './model';
import { Label, PartialWarning, useNodesStyles } from './parts';
import { usePolled } from './usePolled';

/** The number of apps with each label. Outdated data is Unknown even if no app is. */
function Totals({ view }: { view: ClusterForecastView }) {
  const classes = useNodesStyles();
  const t = useText();
  const counts = view.labelCounts;
  const uncounted = labelsOf(view.impact).filter(label =>
    counts.every(it => it.label !== label),
  );
  return (
    <>
      <div className={classes.bar}>
        {[...counts, ...uncounted.map(label => ({ label }))].map(it => (
          <Label key={it.label} {...it} />
        ))}
        {view.unhealthy > 0 && t('nodes.unhealthy', { count: view.unhealthy })}
      </div>
      {view.impact.isBlocked && (
        <Typography variant="body2" gutterBottom>
          {t('nodes.evictedAnyway')}
        </Typography>
      )}
    </>
  );
}

function AppTable({ label, apps }: { label: string; apps: AppForecast[] }) {
  const classes = useNodesStyles();
  const t = useText();
  if (apps.length === 0) return null;
  return (
    <SmallTable
      label={label}
      columns={[
        t('fleet.columns.app'),
        t('fleet.owner'),
        t('nodes.outcome'),
        t('whatIf.what'),
        t('nodes.fix'),
      ]}
      rows={apps.map(app => {
        const tab = app.state === 'healthy' ? 'recommendations' : 'overview';
        return {
          key: app.id,
          cells: [
            <Link to={boardPath(app.id)}>{appName(app.id)}</Link>,
            <Owners owners={app.owners} />,
            <span className={classes.finding}>
              {labelsOf(app.impact).map(it => (
                <Label key={it} label={it} />
              ))}
            </span>,
            <>
              {visibleSentence(app.sentence)}
              {app.details && (
                <details>
                  <summary>{t('whatIf.wholeAnswer')}</summary>
                  {visibleSentence(app.details)}
                </details>
              )}
            </>,
            <Link to={`${boardPath(app.id)}?tab=${tab}`}>
              {t(`nodes.fixes.${tab}`)}
            </Link>,
          ],
        };
      })}
    />
  );
}

/** The forecast for all apps of a cluster. Another question requires another key. */
export function ClusterAnswer(props: {
  cluster: string;
  question: UrlQuestion;
  onClose: () => void;
}) {
  const { cluster, question } = props;
  const api = useApi(statefulAppsApiRef);
  const classes = useNodesStyles();
  const t = useText();
  const id = useId();
  const [page, setPage] = useState<{ cursor?: string; before: AppForecast[] }>({
    before: [],
  });
  const load = async () => {
    const view = await api.getClusterForecast?.({
      cluster,
      ...question,
      cursor: page.cursor,
    });
    // An app whose outcome has changed can be on two pages.
    const before = page.before.filter(
      old => !view?.items.some(it => it.id === old.id),
    );
    return view && { ...view, items: [...before, ...view.items] };
  };
  // A reload of only the last page would date the earlier pages too.
  const answer = usePolled(load, [api, page], page.cursor !== undefined);
  // The button that asked can be far down the page.
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);

  const name = subjectOf(question);
  const title =
    question.type === 'replace-nodes' && !name
      ? t('nodes.allNodes')
      : t(`nodes.question.${question.type}`, { name: visibleText(name ?? '') });
  return (
    <Paper
      component="section"
      variant="outlined"
      aria-labelledby={id}
      className={`${classes.section} ${classes.wideFourth}`}
    >
      <div className={classes.bar}>
        <Typography
          id={id}
          ref={heading}
          tabIndex={-1}
          component="h2"
          variant="h6"
        >
          {title}
        </Typography>
        <TextButton onClick={props.onClose}>{t('nodes.close')}</TextButton>
      </div>
      <Typography variant="body2" gutterBottom>
        {t(`whatIf.help.${question.type}`)}
      </Typography>
      <AsyncContent answer={answer} of="whatIf">
        {view => {
          const affected = view.items.filter(
            it => !labelsOf(it.impact).includes('none'),
          );
          const unaffected = view.labelCounts.find(it => it.label === 'none');
          return (
            <>
              <Totals view={view} />
              <PartialWarning coverage={view} />
              <AppTable label={title} apps={affected} />
              {view.nextCursor &&
                affected.length < view.total - (unaffected?.count ?? 0) && (
                  <TextButton
                    disabled={answer.isLoading}
                    onClick={() =>
                      setPage({ cursor: view.nextCursor, before: view.items })
                    }
                  >
                    {t('fleet.more')}
                  </TextButton>
                )}
              <Typography variant="caption" component="p">
                {view.notCovered}{' '}
                <Sentence text={t('whatIf.asOf', { time: view.asOf })} />
              </Typography>
            </>
          );
        }}
      </AsyncContent>
    </Paper>
  );
}
