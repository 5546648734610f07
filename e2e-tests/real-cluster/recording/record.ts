import { LoggerService } from '@backstage/backend-plugin-api';
import { projectObject } from '@stateful-apps/backstage-plugin-common/internal';
import { mkdirSync } from 'node:fs';
import { TimelineRecorder } from '../../../plugins/stateful-apps-backend/src/history/timeline/TimelineRecorder';
import { TimelineStore } from '../../../plugins/stateful-apps-backend/src/history/timeline/TimelineStore';
import { systemClock } from '../../../plugins/stateful-apps-backend/src/lib/clock';
import { SlicedQueue } from '../../../plugins/stateful-apps-backend/src/lib/SlicedQueue';
import { MemberProber } from '../../../plugins/stateful-apps-backend/src/probe/MemberProber';
import { probeMember } from '../../../plugins/stateful-apps-backend/src/probe/probeMember';
import { UsageReader } from '../../../plugins/stateful-apps-backend/src/probe/UsageReader';
import { ViewerTracker } from '../../../plugins/stateful-apps-backend/src/probe/ViewerTracker';
import { HistoryStore } from '../../../plugins/stateful-apps-backend/src/records/HistoryStore';
import { AppStore } from '../../../plugins/stateful-apps-backend/src/status/AppStore';
import { ClusterController } from '../../../plugins/stateful-apps-backend/src/status/ClusterController';
import { DefaultClusterWatcher } from '../../../plugins/stateful-apps-backend/src/watch/DefaultClusterWatcher';
import { Kubectl } from '../cluster/Kubectl';
import { directGateway } from './directGateway';
import { RecordingHistory } from './RecordingHistory';

/** Stores nothing, so a recording starts without history. */
const NO_MEMORY: HistoryStore = {
  load: async () => ({ incarnations: {}, changes: [] }),
  save: async () => {},
  list: async () => [],
  prune: async () => {},
};

const NO_TIMELINE: TimelineStore = {
  load: async () => ({ marks: new Map(), last: 0 }),
  keep: async () => ({ news: [], last: 0 }),
  add: async () => 0,
  listUnknown: async () => [],
  list: async () => ({ items: [] }),
  prune: async () => {},
};

/** Logs only warnings and errors. */
const logger: LoggerService = {
  error: message => console.error(message),
  warn: message => console.error(message),
  info: () => {},
  debug: () => {},
  child: () => logger,
};

/**
 * Records the backend's assessments of the apps in some namespaces, until it is
 * stopped: `KUBECONFIG=... record.ts DIRECTORY NAMESPACE...`. Fixtures are made
 * from it.
 */
async function main([directory, ...namespaces]: string[]): Promise<void> {
  mkdirSync(directory, { recursive: true });
  const clock = systemClock;
  const kubectl = new Kubectl(
    process.env.KUBECTL ?? 'kubectl',
    process.env.KUBECONFIG ?? '',
  );
  const gateway = await directGateway(kubectl);
  const [cluster] = await gateway.listClusters();
  const interest = new ViewerTracker(clock);
  const apps = new AppStore(clock);
  let keeper: ClusterController | undefined = undefined as
    ClusterController | undefined;
  const watcher = DefaultClusterWatcher.create({
    gateway,
    cluster: cluster.name,
    namespaces,
    project: projectObject,
    clock,
    random: Math.random,
    logger,
    onChange: change => {
      if (change.type === 'objects') keeper?.touch(change.touched);
      else keeper?.refresh();
    },
  });
  keeper = new ClusterController({
    cluster,
    watcher,
    apps,
    history: new RecordingHistory({ store: NO_MEMORY, logger }).writeTo(
      directory,
      namespaces,
    ),
    timeline: new TimelineRecorder({ store: NO_TIMELINE, logger }),
    // The recorder runs no repairs, and does not know a backend's repairs.
    repairs: () => ({}),
    prober: onProbe =>
      new MemberProber({
        clock,
        viewers: interest,
        ask: (target, signal) => probeMember(gateway, clock, target, signal),
        onProbe,
        onError: error => console.error(error),
      }),
    usage: onUsage =>
      new UsageReader({ gateway, cluster, clock, viewers: interest, onUsage }),
    clock,
    queue: new SlicedQueue(clock),
    logger,
  });
  const watched = new Set<string>();
  apps.subscribe(({ ref }) => {
    const id = `${ref.namespace}/${ref.name}`;
    if (watched.has(id)) return;
    watched.add(id);
    interest.open(ref);
    console.log(`records ${id}`);
  });
  await new Promise<void>(resolve => process.once('SIGTERM', resolve));
  keeper.stop();
  await watcher.stop();
}

main(process.argv.slice(2)).then(
  () => process.exit(0),
  error => {
    console.error(error);
    process.exit(1);
  },
);
