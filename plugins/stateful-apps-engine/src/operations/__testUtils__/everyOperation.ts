import { loadFixture } from '../../__fixtures__';
import { annotatedBy } from '../../__testUtils__/annotatedBy';
import { AppInputs, RepairRequest, RepairRun } from '../../common';
import { planRepair } from '../plan/planRepair';
import { planRestore } from '../planners/restore/planRestore';
import { approvedRun } from './approvedRun';
import { onEmptyDir, quorumLostInputs } from './quorumLostInputs';
import { withCopy } from './withCopy';
import { withSnapshots } from './withSnapshots';

type Kind = RepairRequest['repair'];

const consul = () => loadFixture('consul-persistent-healthy');
const web = () => withSnapshots(loadFixture('web-two-identities'));

function changed(inputs: AppInputs, change: (it: AppInputs) => void) {
  change(inputs);
  return inputs;
}

function created(): AppInputs {
  const current = { kind: 'consul', servers: 3, tls: true, image: 'consul' };
  const update = {
    wanted: current,
    replacesPods: true,
    changes: [{ object: { kind: 'StatefulSet' } }],
  };
  return { ...consul(), change: { current, update } } as AppInputs;
}

const hostOff = changed(loadFixture('node-lost-terminating'), it => {
  const { guards } = planRepair(it, { repair: 'release-pod', ordinal: 0 })!;
  it.statefulSet.annotations = annotatedBy(guards[0].command!);
});
const claimLost = changed(web(), it => {
  const [, claim] = it.claims;
  claim.phase = 'Lost';
  it.pods[1].phase = 'Pending';
  it.persistentVolumes = it.persistentVolumes.filter(
    ({ name }) => name !== claim.volumeName,
  );
});
const claimTerminating = changed(web(), it => {
  it.claims[1].deletionTimestamp = it.now;
});
const expandable = changed(web(), it => {
  for (const each of it.storageClasses) each.allowVolumeExpansion = true;
  for (const each of it.persistentVolumes) each.source = 'csi';
});
const expectCorrected = changed(
  loadFixture('consul-bootstrap-expect-unmet'),
  ({ statefulSet: set }) => {
    set.app.bootstrapExpect = set.replicas;
    set.updateStrategy = 'OnDelete';
    set.status.updateRevision = 'corrected';
  },
);

/** Apps on which each operation passes its prechecks, with its parameters. */
const CASES: Record<Kind, Array<[AppInputs, object?]>> = {
  quorum: [[quorumLostInputs()], [onEmptyDir(quorumLostInputs())]],
  restore: [[consul(), { backup: 'b1' }]],
  'restart-pod': [[consul(), { ordinal: 0 }]],
  restart: [[consul()], [web()]],
  'free-rollout': [[loadFixture('rollout-stuck-after-rollback')]],
  scale: [[web(), { replicas: 1 }]],
  'roll-back': [[loadFixture('rollout-stuck')]],
  'release-pod': [[hostOff, { ordinal: 0 }]],
  'recreate-claim': [[claimLost, { ordinal: 1 }]],
  'refresh-volume': [[consul(), { ordinal: 1 }]],
  'remove-peer': [
    [
      loadFixture('consul-ghost-peer'),
      { nodeId: 'ba0b6297-5080-582b-e070-916700525ef2' },
    ],
  ],
  'force-leave': [[loadFixture('consul-leave-cut-short'), { member: 'cut-1' }]],
  'expand-volumes': [[expandable, { size: '20Gi' }]],
  'add-storage': [[loadFixture('consul-excluded-returned'), { size: '1Gi' }]],
  'rescue-claim': [[claimTerminating, { claim: 'www-web-1' }]],
  'delete-claim': [
    [loadFixture('condemned-and-leftover'), { claim: 'www-web-shrinking-3' }],
  ],
  'snapshot-volumes': [[web()]],
  'delete-snapshot': [[web(), { snapshot: 'first' }]],
  'restore-volumes': [[web(), { snapshot: 'first' }]],
  'copy-snapshot': [[web(), { snapshot: 'first' }]],
  'delete-copy': [[withCopy(web())]],
  'form-cluster': [[expectCorrected]],
  finish: [[{ ...consul(), rescuePods: ['consul-persistent-rescue'] }]],
  'set-schedule': [[web(), { schedule: '6h' }]],
  update: [[created(), { settings: {} }]],
  upgrade: [[consul(), { image: '1.22.9' }]],
  'renew-certificate': [[created()]],
};

function planOf(inputs: AppInputs, request: RepairRequest) {
  if (request.repair !== 'restore') return planRepair(inputs, request)!;
  return planRestore(inputs, request, {
    id: request.backup,
    app: inputs.ref,
    createdAt: inputs.now,
    trigger: 'schedule',
    consul: { index: 40, term: 2, version: '1.22.5' },
  })!;
}

/** Approved runs of an operation, each with the app that it was planned for. */
export function approvedRunsOf(repair: Kind): Array<[RepairRun, AppInputs]> {
  if (!CASES[repair])
    throw new Error(`Add ${repair} to CASES in ${__filename}.`);
  return CASES[repair].map(([inputs, parameters]) => {
    const request = { repair, ...parameters } as RepairRequest;
    const setUid = inputs.statefulSet.uid;
    return [approvedRun(planOf(inputs, request), { request, setUid }), inputs];
  });
}
