import * as fc from 'fast-check';
import { FIXTURE_NAMES, FixtureName, loadFixture } from '../__fixtures__';
import {
  AppInputs,
  ConsulProbe,
  FAILURE_MODES,
  FailureMode,
  MemberProbe,
  ResourceName,
} from '../common';
import { assessApp } from './assessApp';
import { checkQueried } from './checks/app/availability';
import { APP_CHECKS } from './checks/assessVerdict';

/** The expected reason of each fixture. */
const MODES: Record<FixtureName, FailureMode> = {
  'condemned-and-leftover': 'Scaling',
  'configuration-missing': 'ContainerFails',
  'consul-all-hang': 'QuorumUnknown',
  'consul-hangs': 'MemberFailed',
  'consul-no-leader': 'NoLeader',
  'consul-port-blocked': 'ViewsDisagree',
  'consul-two-hang': 'QuorumUnknown',
  'consul-acl': 'AccessPrevented',
  'consul-all-lost': 'AllLost',
  'consul-bootstrap-expect-unmet': 'BootstrapExpectUnmet',
  'consul-changing': 'Changing',
  'consul-client-certificate': 'AccessPrevented',
  'consul-electing': 'Electing',
  'consul-excluded-returned': 'ExcludedReturned',
  'consul-forming': 'Forming',
  'consul-ghost-peer': 'GhostPeer',
  'consul-healthy': 'Healthy',
  'consul-leader-probe': 'Healthy',
  'consul-leader-silent': 'Changing',
  'consul-leave-cut-short': 'LeaveCutShort',
  'consul-no-volume': 'Healthy',
  'consul-one-lost-healing': 'Healing',
  'consul-one-lost-just-now': 'Healing',
  'consul-one-silent': 'MemberUnknown',
  'consul-outdated-data-lead': 'OutdatedDataLead',
  'consul-persistent-healthy': 'Healthy',
  'consul-persistent-one-lost': 'Healing',
  'consul-quorum-away': 'QuorumAway',
  'consul-quorum-lost': 'QuorumLost',
  'consul-quorum-lost-survivor-has-data': 'QuorumLost',
  'consul-recreated-empty': 'RecreatedEmpty',
  'consul-two-leaders': 'TwoLeaders',
  'crash-loop': 'CrashLoopBackOff',
  deleting: 'Deleting',
  'image-not-found': 'ImagePullBackOff',
  'node-lost': 'NodeLost',
  'node-lost-terminating': 'TerminatingStuck',
  'not-ready': 'Forming',
  'not-ready-for-long': 'NotReady',
  'pending-by-anti-affinity': 'PendingByAntiAffinity',
  'pending-no-node-fits': 'Unschedulable',
  'pending-no-storage': 'VolumeUnavailable',
  'pod-not-created': 'PodNotCreated',
  'probing-off': 'AccessPrevented',
  'rbac-no-claims': 'Healthy',
  'rolling-update': 'RollingUpdate',
  'rollout-stuck': 'RolloutStuck',
  'rollout-stuck-after-rollback': 'RolloutStuck',
  'scaled-to-zero': 'ScaledToZero',
  single: 'Healthy',
  'slow-api-server': 'ApiServerSlow',
  'stale-watch': 'Unreadable',
  'still-loading': 'StillLoading',
  'terminating-stuck': 'TerminatingStuck',
  'twenty-identities': 'Healthy',
  'web-empty-volume': 'EmptyVolume',
  'web-fails': 'PageFails',
  'web-missing-index': 'MissingIndex',
  'web-same-page': 'SamePage',
  'web-two-identities': 'Healthy',
};

/** Not visible without PVCs or usage. `volumeSpace.test.ts` has their recordings. */
const VOLUME_MODES: FailureMode[] = [
  'VolumeFull',
  'VolumeResizeFailed',
  'VolumeResizePending',
  'VolumeResizing',
  'VolumeFilling',
];

/** Not visible without a memory, a certificate or PVCs. `outages.test.ts` has their recordings. */
const OUTAGE_MODES: FailureMode[] = [
  'CertificateExpired',
  'ClustersMerged',
  'VolumeTerminating',
  'WritesFailing',
];

/** Unhealthy fixtures whose problem is visible even with partial data. */
const TROUBLED = FIXTURE_NAMES.filter(
  name => !['Healthy', 'ScaledToZero', 'StillLoading'].includes(MODES[name]),
);

/** `withOperation` sets these, and its tests cover them. */
const OPERATION_MODES = [
  'OperationStalled',
  'OperationUnfinished',
  'OperationRunning',
];

describe('failure modes', () => {
  it.each(FIXTURE_NAMES)('%s has the expected reason', name => {
    const { verdict } = assessApp(loadFixture(name), 1);
    expect(verdict.reason).toBe(MODES[name]);
  });

  it.each(TROUBLED)('%s has evidence, a start time and a next step', name => {
    const { verdict } = assessApp(loadFixture(name), 1);
    expect(verdict).toMatchObject({
      evidence: expect.arrayContaining([expect.anything()]),
      since: expect.stringMatching(/^2026-.*:\d\dZ$/),
      next: { sentence: expect.stringMatching(/^[A-Z].*\.$/) },
    });
  });

  it('are checked in the listed order', () => {
    const [, ...listed] = Object.keys(FAILURE_MODES);
    // The first probes precede every conclusion, whatever the rank of their reason.
    const looked = APP_CHECKS.filter(it => it !== checkQueried).flatMap(
      ({ modes }) => modes,
    );
    expect([...new Set(looked), ...OPERATION_MODES, 'Healthy']).toEqual(listed);
  });

  it('each have a recorded or derived fixture', () => {
    // AssessmentFailed is a bug in the plugin, so it has no fixture.
    const [, ...listed] = Object.keys(FAILURE_MODES);
    const covered = [
      ...Object.values(MODES),
      ...VOLUME_MODES,
      ...OUTAGE_MODES,
      // In majorityEmptied.test.ts.
      'MajorityEmptied',
      // In losses.test.ts.
      'VolumeLost',
      // In lineage.test.ts.
      'VolumeUnconfirmed',
      // In patroni.test.ts.
      'NoPrimary',
      'ReplicaNotFollowing',
      ...OPERATION_MODES,
    ];
    expect([...new Set(covered)].sort()).toEqual(listed.sort());
  });
});

/**
 * Ways to make part of the inputs unknown, as denied access or a timeout would.
 */
const KNOWLEDGE: Record<string, (inputs: AppInputs) => void> = {
  history: inputs => {
    inputs.history = [];
    delete inputs.incarnations;
  },
  previous: inputs => delete inputs.previous,
  events: inputs => forbid(inputs, 'events'),
  claims: inputs => forbid(inputs, 'persistentvolumeclaims'),
  volumes: inputs => forbid(inputs, 'persistentvolumes'),
  nodes: inputs => forbid(inputs, 'nodes'),
  services: inputs => forbid(inputs, 'services'),
};

/** Parts of a Consul server's response that can be missing. */
const PARTS = [
  'leader',
  'peers',
  'members',
  'raft',
  'raftServers',
  'autopilot',
] as const;

function forbid(inputs: AppInputs, resource: ResourceName) {
  const item = inputs.freshness.find(each => each.resource === resource)!;
  item.state = 'forbidden';
  if (resource === 'events') inputs.events = [];
  if (resource === 'nodes') inputs.nodes = [];
  if (resource === 'persistentvolumeclaims') inputs.claims = [];
  if (resource === 'persistentvolumes') inputs.persistentVolumes = [];
}

describe('with partial data', () => {
  it('a new server whose raft is not known yet is not healthy', () => {
    const inputs = loadFixture('consul-leader-probe');
    delete inputs.raft;
    delete inputs.previous;
    const [{ containers }] = inputs.pods;
    containers[0].startedAt = inputs.probes.values().next().value!.at;
    for (const probe of inputs.probes.values() as Iterable<ConsulProbe>) {
      delete probe.raftServers;
      delete probe.leader;
      probe.raft!.state = 'Follower';
    }
    expect(assessApp(inputs, 1).verdict).toMatchObject({
      state: 'healing',
      reason: 'Forming',
    });
  });

  it('an unhealthy app is never reported as healthy', async () => {
    await fc.assert(
      fc.property(
        fc.constantFrom(...TROUBLED),
        fc.subarray(Object.keys(KNOWLEDGE)),
        fc.array(fc.subarray([...PARTS, 'all'])),
        (name, unknown, silent) => {
          const inputs = loadFixture(name);
          for (const what of unknown) KNOWLEDGE[what](inputs);
          const probes = new Map<string, MemberProbe>();
          for (const [index, probe] of [...inputs.probes.values()].entries()) {
            const missing = silent[index] ?? [];
            if (missing.includes('all')) continue;
            if (probe.kind === 'consul') {
              for (const part of missing) {
                delete probe[part as keyof ConsulProbe];
              }
            }
            probes.set(probe.podUid, probe);
          }
          inputs.probes = probes;
          expect(assessApp(inputs, 1).verdict.state).not.toBe('healthy');
        },
      ),
      { numRuns: 3000 },
    );
  });
});
