import { Content } from '@backstage/core-components';
import { useApi } from '@backstage/core-plugin-api';
import TextField from '@material-ui/core/TextField';
import Typography from '@material-ui/core/Typography';
import { useState } from 'react';
import { useSearchParams } from 'react-router-dom';
import useAsyncRetry from 'react-use/esm/useAsyncRetry';
import { statefulAppsApiRef } from '../../api';
import { AsyncContent } from '../../components/AsyncContent';
import { TextButton } from '../../components/TextButton';
import { useText } from '../../hooks/useText';
import { formatTime } from '../../model/format';
import { FleetViews } from '../fleet/FleetViews';
import { ClusterAnswer } from './ClusterAnswer';
import { readQuestion, UrlQuestion } from './model';
import { NodeTable } from './NodeTable';
import { PartialWarning, useNodesStyles } from './parts';
import { usePolled } from './usePolled';

const FIELD = { size: 'small', variant: 'outlined' } as const;

function ClusterNodes({
  cluster,
  clusters,
}: {
  cluster: string;
  clusters: string[];
}) {
  const api = useApi(statefulAppsApiRef);
  const classes = useNodesStyles();
  const t = useText();
  const [parameters, setParameters] = useSearchParams();
  const question = readQuestion(parameters);
  const [search, setSearch] = useState('');
  const [selector, setSelector] = useState(question?.nodeSelector ?? '');
  const [refreshes, setRefreshes] = useState(0);
  const nodes = usePolled(
    async () => api.listNodes?.(cluster),
    [api, cluster, refreshes],
  );
  const ask = (next: UrlQuestion) => {
    // Asking again must not leave an old answer on the page.
    if (JSON.stringify(next) === JSON.stringify(question))
      setRefreshes(refreshes + 1);
    setParameters(
      Object.entries({ cluster, ...next }).filter(([, value]) => value),
    );
  };

  return (
    <>
      <div className={classes.bar}>
        <TextField
          {...FIELD}
          select
          SelectProps={{ native: true }}
          id="stateful-apps-cluster"
          label={t('fleet.cluster')}
          value={cluster}
          onChange={({ target }) => setParameters({ cluster: target.value })}
        >
          {[...new Set([...clusters, cluster])].map(name => (
            <option key={name}>{name}</option>
          ))}
        </TextField>
        <TextField
          {...FIELD}
          id="stateful-apps-search"
          label={t('nodes.search')}
          value={search}
          onChange={({ target }) => setSearch(target.value)}
        />
        <form
          className={classes.list}
          onSubmit={event => {
            event.preventDefault();
            ask({ type: 'replace-nodes', nodeSelector: selector.trim() });
          }}
        >
          <TextField
            {...FIELD}
            id="stateful-apps-selector"
            label={t('nodes.selector')}
            placeholder="pool=data"
            value={selector}
            onChange={({ target }) => setSelector(target.value)}
          />
          <TextButton type="submit" variant="outlined">
            {t(selector.trim() ? 'nodes.upgradeSelected' : 'nodes.upgrade')}
          </TextButton>
        </form>
        <TextButton onClick={() => setRefreshes(refreshes + 1)}>
          {t('nodes.refresh')}
        </TextButton>
      </div>
      <Typography variant="body2" gutterBottom>
        {nodes.value &&
          t('whatIf.asOf', { time: formatTime(nodes.value.asOf) })}
      </Typography>
      {question && (
        <ClusterAnswer
          key={JSON.stringify([question, refreshes])}
          cluster={cluster}
          question={question}
          onClose={() => setParameters({ cluster })}
        />
      )}
      <AsyncContent answer={nodes} of="nodes">
        {view => (
          <>
            {!question && <PartialWarning coverage={view} />}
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
    </>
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
    </Content>
  );
}
