import {
  AppInputs,
  lossOfRun,
  PersistentVolumeFacts,
  RepairRun,
} from '../../../common';
import { assessApp, assessWithClock } from '../../../status/assessApp';
import { planRepair } from '../../plan/planRepair';
import { passTime } from '../../run/modelChecker/__testUtils__/events';
import {
  JUST_NOW,
  LONG_AGO,
  observe,
} from '../../run/modelChecker/__testUtils__/observe';
import { deadHosts } from '../../run/modelChecker/__testUtils__/situations';
import { nextMove } from '../../run/nextMove';
import { withOperation } from '../../status/withOperation';

/** The hosts of consul-1 and consul-2 are off, with their node-local volumes. */
function dead(
  volume: Partial<PersistentVolumeFacts> = {},
  confirmed = [1, 2],
): AppInputs {
  const world = deadHosts(true, ...confirmed);
  passTime(world);
  const inputs = observe(world);
  const persistentVolumes = inputs.persistentVolumes.map((it, ordinal) =>
    ordinal === 2 ? { ...it, ...volume } : it,
  );
  return { ...inputs, persistentVolumes };
}

const giveUpOf = (inputs: AppInputs) =>
  planRepair(inputs)!.steps.find(it => it.action?.type === 'give-up-hosts');

/** A run that has done this many steps. */
function runOf(inputs: AppInputs, done: number): RepairRun {
  const plan = planRepair(inputs)!;
  const ended = { startedAt: JUST_NOW, endedAt: JUST_NOW, outcome: 'done' };
  return {
    setUid: inputs.statefulSet.uid,
    request: { repair: 'quorum' },
    plan,
    state: 'running',
    steps: plan.steps.map((_, at) => ({ notes: [], ...(at < done && ended) })),
    approvedAt: JUST_NOW,
  } as RepairRun;
}

it.each([0, 1, 2])(
  'expects the dead hosts in the status after %i steps',
  done => {
    const inputs = dead();
    const run = runOf(inputs, done);
    run.steps[done].startedAt = JUST_NOW;
    const statusOf = () =>
      withOperation(assessWithClock(inputs, 1), { latest: run }).verdict.reason;
    for (const pod of inputs.pods.filter(it => it.ordinal !== 0))
      pod.deletionTimestamp = LONG_AGO;
    for (const it of inputs.claims.slice(1))
      if (done > 0) it.deletionTimestamp = JUST_NOW;
    expect(statusOf()).toBe('OperationRunning');
  },
);

describe('the plan for hosts that are confirmed off', () => {
  it('dates the outage from the failed writes, not from the confirmation', () => {
    const inputs = dead();
    const since = '2026-01-01T09:57:00Z';
    const outage = { since, lastFailedAt: inputs.now, failedMs: 0 };
    const { guards } = planRepair({ ...inputs, outageClock: { outage } })!;
    expect(guards.map(it => it.sentence).join()).toContain(
      `The outage began at ${since}.`,
    );
  });

  it('gives up their PVCs and pods between the backup and peers.json', () => {
    const { steps, risks } = planRepair(dead())!;
    expect(steps.slice(0, 3).map(it => it.action?.type)).toEqual([
      'save-data',
      'give-up-hosts',
      'recover-peers',
    ]);
    expect(steps[1].commands).toEqual([
      expect.stringMatching(
        /delete pvc data-consul-1 data-consul-2 --wait=false && .* delete pod consul-1 consul-2 --force/,
      ),
    ]);
    expect(risks).toMatchObject([
      { code: 'HostDataGivenUp', isRequired: true },
    ]);
  });

  it.each<[string, Partial<PersistentVolumeFacts>]>([
    ['a hostPath', { source: 'hostPath' }],
    ['a local CSI driver', { source: 'csi', driver: 'topolvm.io' }],
    ['a retained volume', { reclaimPolicy: 'Retain' }],
  ])('gives up %s', (_, volume) => {
    expect(giveUpOf(dead(volume))?.sentence).toContain('data-consul-2');
  });

  it.each<[string, Partial<PersistentVolumeFacts>]>([
    ['no node affinity', { pinnedToNodes: undefined }],
    ['a second node', { pinnedToNodes: ['node-2', 'node-9'] }],
    ['another node', { pinnedToNodes: ['node-0'] }],
    ['a cloud disk', { source: 'csi', driver: 'ebs.csi.aws.com' }],
    ['replicated storage', { source: 'csi', driver: 'driver.longhorn.io' }],
    ['NFS', { source: 'nfs' }],
  ])('never gives up a volume with %s', (_, volume) => {
    expect(planRepair(dead(volume))).toMatchObject({
      refusedBy: 'NoWayBack',
      steps: [],
    });
  });

  it('gives up the PVCs of deleted Nodes, once that outage is confirmed', () => {
    const inputs = dead();
    inputs.nodes = inputs.nodes.slice(0, 1);
    inputs.pods = inputs.pods.slice(0, 1);
    expect(giveUpOf(inputs)).toBeUndefined();
    inputs.statefulSet.annotations = {
      'stateful-apps.io/machines-off':
        'node-1@pod-1 by ada,node-2@pod-2 by ada',
    };
    expect(giveUpOf(inputs)?.action).toMatchObject({
      claims: [{ claim: 'data-consul-1' }, { claim: 'data-consul-2' }],
      heldPods: [],
    });
  });

  it('asks for the other host, and prints no deletion', () => {
    const { guards, steps } = planRepair(dead({}, [1]))!;
    expect(steps).toEqual([]);
    expect(guards.flatMap(it => it.hosts ?? [])).toMatchObject([
      { node: 'node-2' },
    ]);
    expect(JSON.stringify(guards)).not.toMatch(/delete p(vc|od)/);
  });
});

it('stops asking for the hosts once too few servers can return', () => {
  const verdictOf = (confirmed: number[]) =>
    assessApp(dead({}, confirmed), 0).verdict;
  expect(verdictOf([1]).reason).toBe('QuorumAway');
  const { reason, next } = verdictOf([1, 2]);
  expect(reason).toBe('QuorumLost');
  expect(next?.sentence).toMatch(/automatically. Run the quorum repair/);
});

describe('a run that gives up hosts', () => {
  it('deletes nothing if a host has returned', () => {
    const inputs = dead();
    const run = runOf(inputs, 1);
    expect(nextMove(run, inputs)).toEqual({ move: 'do', step: 1 });
    inputs.nodes[2].ready = 'True';
    expect(nextMove(run, inputs)).toMatchObject({ state: 'stopped' });
  });

  // Each kind has its own watch, so the deletions arrive in any order.
  const views = ['old', 'new'].flatMap(pods =>
    ['Bound', 'Terminating', 'gone'].flatMap(claims =>
      ['present', 'gone'].map(volumes => ({ pods, claims, volumes })),
    ),
  );

  it.each(views)(
    'writes peers.json only once it sees the deletions: $pods pods, PVCs $claims, volumes $volumes',
    view => {
      const inputs = dead();
      const run = runOf(inputs, 2);
      // The history does not have the new, unscheduled pods yet.
      for (const pod of inputs.pods.filter(it => it.ordinal !== 0))
        if (view.pods === 'new')
          Object.assign(pod, {
            uid: `next-${pod.uid}`,
            phase: 'Pending',
            nodeName: undefined,
            podIP: undefined,
          });
      if (view.claims === 'Terminating')
        for (const it of inputs.claims.slice(1))
          it.deletionTimestamp = JUST_NOW;
      if (view.claims === 'gone') inputs.claims = inputs.claims.slice(0, 1);
      if (view.volumes === 'gone')
        inputs.persistentVolumes = inputs.persistentVolumes.slice(0, 1);
      const isSeen = view.pods === 'new' && view.claims !== 'Bound';
      const waits = expect.objectContaining({ move: 'wait', step: 2 });
      expect(nextMove(run, inputs)).toEqual(
        isSeen ? { move: 'do', step: 2 } : waits,
      );
    },
  );

  it('reports the deletions if it is cancelled afterwards', () => {
    const inputs = dead();
    const run = { ...runOf(inputs, 2), isCancelled: true };
    const deleted = expect.stringContaining('has deleted PVC data-consul-1');
    expect(nextMove(run, inputs)).toMatchObject({
      state: 'stopped',
      why: deleted,
    });
    expect(lossOfRun({ ...run, state: 'stopped' })).toEqual(deleted);
  });
});
