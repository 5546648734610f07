import { Content, Link } from '@backstage/core-components';
import { useApi } from '@backstage/core-plugin-api';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import { NodesView } from '@stateful-apps/backstage-plugin-common';
import { Fragment, useRef, useState } from 'react';
import { useSearchParams } from 'react-router-dom';
import useAsyncRetry from 'react-use/esm/useAsyncRetry';
import { statefulAppsApiRef } from '../../api';
import { AsyncContent } from '../../components/AsyncContent';
import { FleetViews } from '../../components/FleetViews';
import { Sentence } from '../../components/Time';
import { useText } from '../../hooks/useText';
import { OpenManual } from '../manual/ReasonLink';
import { ClusterAnswer } from './ClusterAnswer';
import {
  appName,
  boardPath,
  questionParameters,
  readQuestion,
  UrlQuestion,
} from './model';
import { NodesToolbar } from './NodesToolbar';
import { NodeTable } from './NodeTable';
import { PartialWarning } from './parts';
import { usePolled } from './usePolled';

const MAX_NAMED = 5;

/** Names the apps that require action now, whose harm a drain does not cause. */
function ActionRequired(props: { cluster: string; view: NodesView }) {
  const { cluster, view } = props;
  const apps = view.actionRequired ?? [];
  const t = useText();
  if (apps.length === 0) return null;
  const more = apps.length - MAX_NAMED;
  const filter = new URLSearchParams({ cluster, state: 'needs-person' });
  return (
    <Alert severity="error" variant="outlined" role="status">
      {t('nodes.actionRequired')}{' '}
      {apps.slice(0, MAX_NAMED).map(({ app, reason }, index) => (
        <Fragment key={app}>
          {index > 0 && ', '}
          <Link to={boardPath(app)} underline="always">
            {appName(app)}
          </Link>{' '}
          ({reason})
        </Fragment>
      ))}{' '}
      {more > 0 && (
        <Link to={`..?${filter}`} underline="always">
          {t('nodes.moreReplicas', { number: String(more) })}
        </Link>
      )}
    </Alert>
  );
}

function ClusterNodes({
  cluster,
  clusters,
}: {
  cluster: string;
  clusters: string[];
}) {
  const api = useApi(statefulAppsApiRef);
  const t = useText();
  const [parameters, setParameters] = useSearchParams();
  const question = readQuestion(parameters);
  const [search, setSearch] = useState('');
  const page = useRef<HTMLDivElement>(null);
  const askingNode = useRef<string>();
  const [refreshes, setRefreshes] = useState(0);
  const nodes = usePolled(
    async () => api.listNodes?.(cluster),
    [api, cluster, refreshes],
  );
  const ask = (next: UrlQuestion, from?: string) => {
    askingNode.current = from;
    // Asking again must not leave an old answer on the page.
    if (JSON.stringify(next) === JSON.stringify(question))
      setRefreshes(refreshes + 1);
    setParameters(questionParameters(cluster, next));
  };
  // The button that closes the forecast goes with it, so the focus returns to what asked.
  const close = () => {
    const name =
      question && 'node' in question ? question.node : askingNode.current;
    const row = [...(page.current?.querySelectorAll('tr') ?? [])].find(
      it => name && it.dataset.node === name,
    );
    (row ?? page.current?.querySelector('form'))
      ?.querySelector('button')
      ?.focus();
    setParameters({ cluster });
  };

  return (
    <div ref={page}>
      <NodesToolbar
        cluster={cluster}
        clusters={clusters}
        onCluster={next => setParameters({ cluster: next })}
        search={search}
        onSearch={setSearch}
        firstSelector={question?.nodeSelector ?? ''}
        onUpgrade={nodeSelector => ask({ type: 'replace-nodes', nodeSelector })}
        onRefresh={() => setRefreshes(refreshes + 1)}
      />
      <Typography variant="body2" gutterBottom>
        {nodes.value && (
          <Sentence text={t('whatIf.asOf', { time: nodes.value.asOf })} />
        )}
      </Typography>
      {question && (
        <ClusterAnswer
          key={JSON.stringify([question, refreshes])}
          cluster={cluster}
          question={question}
          onClose={close}
        />
      )}
      <AsyncContent answer={nodes} of="nodes">
        {view => (
          <>
            {!question && <PartialWarning coverage={view} />}
            <ActionRequired cluster={cluster} view={view} />
            <NodeTable
              cluster={cluster}
              nodes={view.items}
              search={search}
              onAsk={ask}
            />
            {!question && (
              <Typography variant="caption">{view.notCovered}</Typography>
            )}
          </>
        )}
      </AsyncContent>
    </div>
  );
}

/** A cluster's nodes, and what their maintenance or loss would do to the apps. */
export function NodesPage() {
  const api = useApi(statefulAppsApiRef);
  const t = useText();
  const [parameters] = useSearchParams();
  const chosen = parameters.get('cluster') || undefined;
  const { loading, ...fleet } = useAsyncRetry(
    () => api.listApps({ limit: 1 }),
    [api],
  );
  return (
    <Content>
      <FleetViews current="nodes" cluster={chosen} />
      <AsyncContent answer={{ ...fleet, isLoading: loading }} of="nodes">
        {({ clusters }) => {
          const cluster = chosen ?? clusters[0]?.name;
          return cluster ? (
            <ClusterNodes
              key={cluster}
              cluster={cluster}
              clusters={clusters.map(it => it.name)}
            />
          ) : (
            <Typography>{t('nodes.noCluster')}</Typography>
          );
        }}
      </AsyncContent>
      <OpenManual />
    </Content>
  );
}
