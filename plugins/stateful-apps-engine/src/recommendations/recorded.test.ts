import { FixtureName, loadFixture } from '../__fixtures__';
import { AdviceReason } from '../common';
import { advise } from './advise';

/** Tested in `traps.test.ts`, with recordings of their own. */
type Trap =
  | 'SharedVolume'
  | 'ProbeOnWrongPort'
  | 'ReadinessBlocksStart'
  | 'NoBootstrapExpect'
  | 'CannotRejoin'
  | 'RetentionDeletesData';

/** A recorded cluster and the expected sentence for each reason. The NATS module has those of `FewCopies`, and the backend those of `ClaimLeftBehind`. */
const RECORDED: Record<
  Exclude<AdviceReason, Trap | 'FewCopies' | 'ClaimLeftBehind'>,
  [FixtureName, string]
> = {
  ManagedBySource: [
    'consul-two-leaders',
    'The StatefulSet is managed by Argo CD’s Application course.',
  ],
  NoPersistence: [
    'consul-quorum-lost',
    '/consul/data is not on a volume, so it is lost with the container.',
  ],
  LeaderProbeKillsSurvivors: [
    'consul-leader-probe',
    'The livenessProbe uses consul operator raft list-peers, which fails without a leader.',
  ],
  BootstrapExpectUnlikeReplicas: [
    'consul-bootstrap-expect-unmet',
    'Consul waits for 3 servers before it forms a cluster, and the StatefulSet has 2.',
  ],
  JoinsOtherNamespace: [
    'consul-bootstrap-expect-unmet',
    'The servers run in namespace common-fixtures, but retry-join searches default. Without namespace=, Consul searches default.',
  ],
  EvenServers: [
    'consul-two-leaders',
    'The cluster has 2 servers, an even number.',
  ],
  NotKeptApart: [
    'consul-ghost-peer',
    'Nothing keeps the pods on different nodes.',
  ],
  LeaveCannotWork: [
    'consul-client-certificate',
    'The preStop hook runs consul leave, which fails: Consul listens on HTTPS only and the hook has no HTTPS address.',
  ],
  DoesNotLeave: [
    'consul-ghost-peer',
    'Servers shut down without leaving the cluster: no preStop hook runs consul leave, and leave_on_terminate is off.',
  ],
  LeaveCutShort: [
    'consul-leave-cut-short',
    'The termination grace period is 1 s, but Consul takes up to 12 s to leave.',
  ],
  NoDisruptionBudget: [
    'consul-ghost-peer',
    'No PodDisruptionBudget covers the pods.',
  ],
  MinQuorumZero: [
    'consul-quorum-lost',
    "Servers are started with autopilot's min_quorum 0, which is Consul’s default.",
  ],
  NoBackup: [
    'consul-quorum-lost',
    'The data is not protected. Backups are not enabled for this app. Ask an administrator to set up statefulApps.backups.',
  ],
  ServiceNotHeadless: [
    'consul-quorum-lost',
    'The governing Service consul is not headless.',
  ],
  NoIndexPage: [
    'web-missing-index',
    'noindex-0 returns 403 for /: there is no readable index page.',
  ],
  SamePage: [
    'web-same-page',
    'web-same-0, web-same-1 serve the same page as another replica, although each has its own volume.',
  ],
};

describe('advice on recorded clusters', () => {
  it.each(Object.entries(RECORDED))(
    'gives %s',
    (reason, [fixture, sentence]) => {
      const { items } = advise(loadFixture(fixture));
      const item = items.find(each => each.reason === reason);
      expect(item?.sentence).toBe(sentence);
      expect(item?.risk).toMatch(/\.$/);
    },
  );
});
