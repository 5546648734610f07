import { handleCalls } from '../processes/handleCalls';
import { ApiServer } from './ApiServer';
import { ClusterSize, FakeCluster } from './FakeCluster';

let cluster: FakeCluster;
let server: ApiServer;

handleCalls({
  start: (size: ClusterSize) => {
    cluster = new FakeCluster(size);
    server = new ApiServer(cluster);
    return server.listen();
  },
  reset: () => server.traffic.reset(),
  counts: () => server.traffic.counts,
  labelNode: () => cluster.labelNode(),
  setReady: (args: [number, number, boolean]) => cluster.setReady(...args),
  reportPosition: (args: [number, number, number]) =>
    cluster.reportPosition(...args),
  annotate: (annotations: Record<string, string>) =>
    cluster.annotate(annotations),
  takeVeleroBackup: () => cluster.takeVeleroBackup(),
  snapshotCounts: () => cluster.snapshotCounts,
  testCounts: () => cluster.testPods.counts,
  setDelay: (ms: number) => {
    server.delayMs = ms;
  },
  loseLeader: (app: number) => cluster.loseLeader(app),
});
