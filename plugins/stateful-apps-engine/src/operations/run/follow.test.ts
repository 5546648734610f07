import { FixtureName, loadFixture } from '../../__fixtures__';
import { annotatedBy } from '../../__testUtils__/annotatedBy';
import { AppInputs, ConsulProbe, describeRun, RepairRun } from '../../common';
import { approvedRun } from '../__testUtils__/approvedRun';
import { withProbe } from '../__testUtils__/quorumLostInputs';
import { OperationRequest } from '../plan/planOperation';
import { planRepair } from '../plan/planRepair';
import { nextMove } from './nextMove';

/** A running maintenance operation, and the observed cluster. */
class Story {
  run: RepairRun;

  constructor(
    public inputs: AppInputs,
    request: OperationRequest,
  ) {
    const plan = planRepair(inputs, request)!;
    const setUid = inputs.statefulSet.uid;
    this.run = approvedRun(plan, { request, setUid });
  }

  /** Advances time, and repeats every server's last probe. */
  later(seconds: number, change: (inputs: AppInputs) => AppInputs = it => it) {
    const now = new Date(
      Date.parse(this.inputs.now) + seconds * 1000,
    ).toISOString();
    const probes = new Map(
      [...this.inputs.probes].map(([uid, probe]) => [
        uid,
        { ...probe, at: now },
      ]),
    );
    this.inputs = change({ ...this.inputs, now, probes });
  }

  /** Executes the next move. Anything that it waits for happens immediately. */
  next() {
    const move = nextMove(this.run, this.inputs);
    if (move.move === 'do' || move.move === 'pass') {
      const { now } = this.inputs;
      const steps = this.run.steps.map((step, index) =>
        index === move.step
          ? { ...step, startedAt: now, endedAt: now, outcome: 'done' as const }
          : step,
      );
      this.run = { ...this.run, steps };
    }
    return move;
  }
}

function begin(name: FixtureName, request: OperationRequest): Story {
  return new Story(loadFixture(name), request);
}

/** Makes another server the leader. */
function ledBy(ordinal: number) {
  return (inputs: AppInputs): AppInputs => {
    const { podIP } = inputs.pods.find(pod => pod.ordinal === ordinal)!;
    return inputs.pods.reduce(
      (all, pod) =>
        withProbe(all, pod.ordinal!, probe => ({
          ...probe,
          leader: `${podIP}:8300`,
          raft: {
            ...probe.raft,
            state: pod.ordinal === ordinal ? 'Leader' : 'Follower',
          },
        })),
      inputs,
    );
  };
}

/** Replaces a pod, keeping its server. */
function replaced(ordinal: number) {
  return (inputs: AppInputs): AppInputs => {
    const pod = inputs.pods.find(it => it.ordinal === ordinal)!;
    const uid = `${pod.uid}-next`;
    const probes = new Map(inputs.probes);
    probes.set(uid, { ...probes.get(pod.uid)!, podUid: uid });
    probes.delete(pod.uid);
    return {
      ...inputs,
      probes,
      pods: inputs.pods.map(it => (it === pod ? { ...it, uid } : it)),
    };
  };
}

/** A server is crash-looping, and the others have noticed. */
function crashed(ordinal: number) {
  return (inputs: AppInputs): AppInputs => {
    const pod = inputs.pods.find(it => it.ordinal === ordinal)!;
    const gone = inputs.probes.get(pod.uid) as ConsulProbe;
    const probes = new Map(
      [...inputs.probes].flatMap(([uid, probe]) =>
        probe.kind !== 'consul' || uid === pod.uid
          ? []
          : [
              [
                uid,
                {
                  ...probe,
                  members: probe.members?.map(it =>
                    it.nodeId === gone.nodeId
                      ? { ...it, status: 'failed' as const }
                      : it,
                  ),
                },
              ] as const,
            ],
      ),
    );
    const broken = {
      ...pod,
      conditions: [{ type: 'Ready', status: 'False' }],
      containers: pod.containers.map(it => ({
        ...it,
        ready: false,
        state: 'waiting' as const,
        reason: 'CrashLoopBackOff',
      })),
    };
    const pods = inputs.pods.map(it => (it === pod ? broken : it));
    return { ...inputs, pods, probes };
  };
}

describe('a running maintenance operation', () => {
  it('transfers leadership before deleting the pod, and waits for all voters', () => {
    const story = begin('consul-persistent-healthy', {
      repair: 'restart-pod',
      ordinal: 0,
    });
    expect(story.next()).toEqual({ move: 'do', step: 0 });
    story.later(5);
    expect(story.next()).toMatchObject({
      move: 'wait',
      why: 'consul-persistent-0 is still the leader.',
    });
    story.later(1, ledBy(1));
    expect(story.next()).toMatchObject({ move: 'pass', step: 1 });
    expect(story.next()).toEqual({ move: 'do', step: 2 });
    story.later(5);
    expect(story.next()).toMatchObject({
      move: 'wait',
      why: 'consul-persistent-0 has not terminated yet.',
    });
    story.later(5, replaced(0));
    expect(story.next()).toMatchObject({ move: 'pass', step: 3 });
    expect(story.next()).toMatchObject({ move: 'end', state: 'done' });
  });

  it('transfers leadership to a remaining server before a scale-down', () => {
    const inputs = ledBy(2)(loadFixture('consul-persistent-healthy'));
    const request = { repair: 'scale', replicas: 2 } as const;
    const story = new Story(inputs, request);
    const [{ sentence, commands }] = story.run.plan.steps;
    expect(sentence).toBe(
      'Transfer leadership from consul-persistent-2 to consul-persistent-0.',
    );
    expect(commands[0]).toMatch(
      /exec consul-persistent-2 .*transfer-leader -id="\$\(.*exec consul-persistent-0 .*cat \/consul\/data\/node-id\)"$/,
    );
    expect(story.next()).toEqual({ move: 'do', step: 0 });
    story.later(5);
    expect(story.next()).toMatchObject({ move: 'wait' });
    story.later(5, ledBy(0));
    expect(story.next()).toMatchObject({ move: 'pass', step: 1 });
    expect(story.next()).toEqual({ move: 'do', step: 2 });
    expect(story.run.plan.steps[2].action).toMatchObject({
      type: 'change-set',
      change: { replicas: 2 },
    });
  });

  it('does not start if no server failure is tolerated any more', () => {
    const story = begin('consul-persistent-healthy', {
      repair: 'restart-pod',
      ordinal: 1,
    });
    story.later(5, inputs => ({
      ...inputs,
      pods: inputs.pods.filter((_, index) => index !== 2),
    }));
    expect(story.next()).toMatchObject({
      move: 'end',
      state: 'stopped',
      why: expect.stringContaining('This could cost the quorum now'),
    });
  });

  it('is done only after the voter is seen to be removed', () => {
    const nodeId = 'ba0b6297-5080-582b-e070-916700525ef2';
    const story = begin('consul-ghost-peer', { repair: 'remove-peer', nodeId });
    expect(story.next()).toEqual({ move: 'do', step: 0 });
    story.later(5);
    expect(story.next()).toMatchObject({
      move: 'wait',
      why: 'The peer is still in the Raft configuration.',
    });
    story.later(5, inputs =>
      [0, 1, 2].reduce(
        (all, ordinal) =>
          withProbe(all, ordinal, probe => ({
            ...probe,
            raftServers: probe.raftServers?.filter(it => it.nodeId !== nodeId),
          })),
        inputs,
      ),
    );
    expect(story.next()).toMatchObject({ move: 'pass' });
    expect(story.next()).toMatchObject({ move: 'end', state: 'done' });
  });

  it('is done once the change to the StatefulSet is visible', () => {
    const story = begin('web-two-identities', { repair: 'restart' });
    expect(story.next()).toEqual({ move: 'do', step: 0 });
    story.later(5);
    expect(story.next()).toMatchObject({
      move: 'wait',
      why: 'The change to the StatefulSet is not visible yet.',
    });
    const updateRevision = 'web-next';
    story.later(5, inputs => ({
      ...inputs,
      statefulSet: {
        ...inputs.statefulSet,
        status: { ...inputs.statefulSet.status, updateRevision },
      },
    }));
    expect(story.next()).toMatchObject({
      move: 'wait',
      why: 'Waiting for pods: web-0 and web-1.',
    });
    story.later(5, inputs => ({
      ...inputs,
      pods: inputs.pods.map(pod => ({ ...pod, revision: updateRevision })),
    }));
    expect(story.next()).toMatchObject({ move: 'pass' });
  });

  it('restarts one server at a time while all are healthy', () => {
    const story = begin('consul-persistent-healthy', { repair: 'restart' });
    const deleted: number[] = [];
    let move = story.next();
    while (move.move === 'do' || move.move === 'pass') {
      const { action } = story.run.plan.steps[move.step];
      story.later(5);
      if (action?.type === 'transfer-leader') story.later(1, ledBy(1));
      if (action?.type === 'delete-pods') {
        const ordinal = Number(action.pods[0].pod.slice(-1));
        deleted.push(ordinal);
        story.later(1, replaced(ordinal));
      }
      move = story.next();
    }
    expect(move).toMatchObject({ move: 'end', state: 'done' });
    expect(deleted).toEqual([2, 1, 0]);
  });

  it.each<[OperationRequest, number]>([
    [{ repair: 'restart' }, 0],
    [{ repair: 'refresh-volume', ordinal: 2 }, 0],
    [{ repair: 'restart-pod', ordinal: 0 }, 1],
  ])(
    'deletes no more pods once another server has failed: %j',
    (request, failed) => {
      const story = begin('consul-persistent-healthy', request);
      expect(story.next()).toMatchObject({ move: 'do', step: 0 });
      if (request.repair === 'restart') story.later(5, replaced(2));
      if (request.repair === 'restart-pod') story.later(5, ledBy(2));
      story.later(5);
      story.next();
      // No backend works on it for a day.
      story.later(86_400, crashed(failed));
      expect(nextMove(story.run, story.inputs, 5_000)).toMatchObject({
        move: 'wait',
        why: expect.stringContaining(
          'The operation cannot continue until this is resolved.',
        ),
      });
      expect(nextMove(story.run, story.inputs, 601_000)).toMatchObject({
        move: 'end',
        state: 'needs-person',
      });
    },
  );

  it('deletes nothing if the snapshot could not be saved', () => {
    const story = begin('consul-persistent-healthy', {
      repair: 'refresh-volume',
      ordinal: 2,
    });
    expect(story.next()).toEqual({ move: 'do', step: 0 });
    const why = 'The database is full.';
    const [first, ...others] = story.run.steps;
    const notes = [{ at: story.inputs.now, text: why }];
    const steps = [{ ...first, outcome: 'failed' as const, notes }, ...others];
    story.run = { ...story.run, steps };
    expect(story.next()).toEqual({ move: 'end', state: 'stopped', why });
    const report = describeRun({ ...story.run, state: 'stopped' });
    expect(report).toContain('left no partial changes');
    expect(report).toContain('The repair lost nothing');
  });

  it('force-deletes a pod that is stuck in Terminating', () => {
    const inputs = loadFixture('node-lost-terminating');
    const { ordinal = 0 } = inputs.pods.find(it => it.deletionTimestamp)!;
    const request = { repair: 'release-pod', ordinal } as const;
    const [{ command }] = planRepair(inputs, request)!.guards;
    const annotations = annotatedBy(command!);
    const statefulSet = { ...inputs.statefulSet, annotations };
    const story = new Story({ ...inputs, statefulSet }, request);
    expect(nextMove(story.run, story.inputs)).toEqual({ move: 'do', step: 0 });
    // Its executor crashed before the deletion.
    const [first, ...others] = story.run.steps;
    const steps = [{ ...first, startedAt: story.inputs.now }, ...others];
    story.run = { ...story.run, steps };
    expect(nextMove(story.run, story.inputs)).toEqual({ move: 'do', step: 0 });
    expect(nextMove(story.run, inputs)).toMatchObject({ move: 'wait' });
  });

  it('lists the remaining changes when it is cancelled', () => {
    const story = begin('consul-persistent-healthy', { repair: 'restart' });
    story.next();
    story.run = { ...story.run, isCancelled: true };
    const move = story.next();
    expect(move).toEqual({
      move: 'end',
      state: 'stopped',
      why: 'The operation was cancelled. These steps had started and are not rolled back: Delete pod consul-persistent-2.',
    });
    const report = describeRun({ ...story.run, state: 'stopped' });
    expect(report).toContain('**The operation stopped early.**');
  });

  it('stops between two servers when cancelled, and requires an operator if a server does not return', () => {
    const story = begin('consul-persistent-healthy', { repair: 'restart' });
    expect(story.next()).toEqual({ move: 'do', step: 0 });
    story.later(601);
    expect(story.next()).toMatchObject({
      move: 'end',
      state: 'needs-person',
      why: expect.stringContaining('Continue manually with step 2 of 8'),
    });
    story.run = { ...story.run, isCancelled: true };
    expect(story.next()).toMatchObject({ move: 'end', state: 'stopped' });
  });
});
