import { FixtureName, loadFixture } from '../__fixtures__';
import { AdviceReason } from '../model';
import { advise } from './advise';

/** Tested in `traps.test.ts`, with recordings of their own. */
type Trap =
  | 'SharedVolume'
  | 'ProbeOnWrongPort'
  | 'ReadinessBlocksStart'
  | 'NoBootstrapExpect'
  | 'CannotRejoin'
  | 'RetentionDeletesData';

/** A recorded cluster for each reason, and what is said of it. */
const RECORDED: Record<Exclude<AdviceReason, Trap>, [FixtureName, string]> = {
  ManagedBySource: [
    'consul-two-leaders',
    'The StatefulSet is made from Argo CD’s Application course.',
  ],
  NoPersistence: [
    'consul-quorum-lost',
    '/consul/data lies on no volume: it is part of the container and goes with it.',
  ],
  LeaderProbeKillsSurvivors: [
    'consul-leader-probe',
    'The livenessProbe asks consul operator raft list-peers, which fails when there is no leader.',
  ],
  BootstrapExpectUnlikeReplicas: [
    'consul-bootstrap-expect-unmet',
    'Consul waits for 3 servers before it forms a cluster, and the StatefulSet has 2.',
  ],
  JoinsOtherNamespace: [
    'consul-bootstrap-expect-unmet',
    'The servers look for each other in namespace default, and run in common-fixtures. Without namespace= Consul looks in default.',
  ],
  EvenServers: ['consul-two-leaders', '2 servers are an even number.'],
  NotKeptApart: [
    'consul-ghost-peer',
    'Nothing keeps the pods on different nodes.',
  ],
  LeaveCannotWork: [
    'consul-client-certificate',
    'The preStop hook runs consul leave, which fails: Consul listens for https only and the hook is not told so.',
  ],
  DoesNotLeave: [
    'consul-ghost-peer',
    'Servers end without leaving: no preStop hook runs consul leave, and leave_on_terminate is off.',
  ],
  LeaveCutShort: [
    'consul-leave-cut-short',
    'A pod has 1 s to end, and leaving takes Consul up to 12 s.',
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
    'No snapshots are known: no container of the pods takes any. What else may take them is not known here.',
  ],
  ServiceNotHeadless: [
    'consul-quorum-lost',
    'The governing Service consul is not headless.',
  ],
  NoIndexPage: [
    'web-missing-index',
    'noindex-0 answers / with 403: the server finds no page there.',
  ],
  SamePage: [
    'web-same-page',
    'web-same-0, web-same-1 serve the same page as another, though each has a volume of its own.',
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
