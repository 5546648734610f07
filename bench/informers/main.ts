import { monitorEventLoopDelay } from 'node:perf_hooks';
import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import { RESOURCES } from '@stateful-apps/backstage-plugin-common/internal';
import { Watched } from '../fakeApi/Traffic';
import { handleCalls } from '../processes/handleCalls';

export interface InformerSync {
  seconds: number;
  addedHeapBytes: number;
  delayP99Ms: number;
}

/** The client's class for each built-in API group. */
const APIS: Record<string, string> = {
  '': 'CoreV1Api',
  apps: 'AppsV1Api',
  policy: 'PolicyV1Api',
  'storage.k8s.io': 'StorageV1Api',
  'discovery.k8s.io': 'DiscoveryV1Api',
};

const DELAY_RESOLUTION_MS = 10;

function heapBytes(): number {
  globalThis.gc?.();
  return process.memoryUsage().heapUsed;
}

/** Starts one informer of `@kubernetes/client-node` per watch, and waits until all have synced. */
async function sync(settings: {
  url: string;
  watched: Watched[];
}): Promise<InformerSync> {
  const client: any = await import('@kubernetes/client-node');
  const config = new client.KubeConfig();
  config.loadFromClusterAndUser(
    { name: 'bench', server: settings.url, skipTLSVerify: true },
    { name: 'bench', token: 'bench' },
  );
  const informers = settings.watched.map(({ path, resource, ...selectors }) => {
    const { group, version, kind, namespaced } =
      RESOURCES[resource as ResourceName];
    const api = config.makeApiClient(client[APIS[group] ?? 'CustomObjectsApi']);
    const method = `list${kind}${namespaced ? 'ForAllNamespaces' : ''}`;
    const list = () =>
      APIS[group]
        ? api[method](selectors)
        : api.listClusterCustomObject({ group, version, plural: resource });
    return client.makeInformer(config, path, list, selectors.labelSelector);
  });
  const before = heapBytes();
  const delays = monitorEventLoopDelay({ resolution: DELAY_RESOLUTION_MS });
  delays.enable();
  const start = performance.now();
  await Promise.all(informers.map(informer => informer.start()));
  const seconds = (performance.now() - start) / 1000;
  delays.disable();
  const addedHeapBytes = heapBytes() - before;
  if (informers.every(informer => informer.list().length === 0)) {
    throw new Error('The informers have no objects.');
  }
  const delayP99Ms = delays.percentile(99) / 1e6 - DELAY_RESOLUTION_MS;
  return { seconds, addedHeapBytes, delayP99Ms };
}

handleCalls({ sync });
