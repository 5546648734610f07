import { loadFixture } from '../__fixtures__';
import { chartApp, PEERS } from '../__testUtils__/chartApp';
import { breakRollout } from '../__testUtils__/rollouts';
import {
  ago,
  awaitingNode,
  makePending,
  NO_ROOM,
  report,
  unpinned,
} from '../__testUtils__/waits';
import { forecast } from '../forecast/forecast';
import { withSnapshots } from '../operations/__testUtils__/withSnapshots';
import { planRepair } from '../operations/plan/planRepair';
import { withOperation } from '../operations/status/withOperation';
import { assessApp, assessWithClock } from '../status/assessApp';

const NOT_FILLED = 'Aborted desc = volume is not ready for workloads';
const three = () => chartApp({ replicas: 3 });

function statusOf(inputs) {
  const { verdict } = withOperation(assessWithClock(inputs, 1), {});
  return { ...verdict, text: `${verdict.sentence} ${verdict.next?.sentence}` };
}

describe('a pod that waits for a node', () => {
  it.each([
    ['TriggeredScaleUp', 14 * 60, 'healing', /node is being added.*helps/],
    ['Nominated', 240, 'healing', /node is being added.*helps/],
    ['Nominated', 16 * 60, 'needs-person', /not come within 15 minutes/],
    ['Scheduled', 61, 'needs-person', /Insufficient memory/],
  ])('after %s and %i s is %s', (reason, seconds, state, text) => {
    const status = statusOf(awaitingNode(three(), 2, seconds, reason));
    expect(status.state).toBe(state);
    expect(status.text).toMatch(text);
  });

  it('gets no more time from a further announcement', () => {
    const inputs = awaitingNode(three(), 2, 16 * 60);
    report(inputs, inputs.pods[2], 'Nominated', 'Another node', 5);
    expect(statusOf(inputs).state).toBe('needs-person');
  });

  it.each([
    ['TriggeredScaleUp', 'NotTriggerScaleUp', 'max size', 'needs-person'],
    ['TriggeredScaleUp', 'FailedScaleUp', 'quota exceeded', 'needs-person'],
    ['Nominated', 'FailedScheduling', 'Failed to schedule pod', 'needs-person'],
    ['Nominated', 'FailedScheduling', NO_ROOM, 'healing'],
    ['Nominated', 'NotTriggerScaleUp', 'max size', 'healing'],
  ])('after %s, and then %s (%s), is %s', (first, then, message, state) => {
    const inputs = unpinned(three());
    const pod = makePending(inputs, 2, 200, NO_ROOM);
    report(inputs, pod, first, 'A node is coming', 190);
    const status = statusOf(report(inputs, pod, then, message, 10));
    expect(status.state).toBe(state);
    expect(status.text.includes(message)).toBe(state === 'needs-person');
  });

  it('ignores what was announced for an earlier pod', () => {
    const inputs = awaitingNode(three(), 2, 200);
    inputs.events[0].involved.uid = 'earlier';
    expect(statusOf(inputs).state).toBe('needs-person');
  });

  it('is no fault of a new template', () => {
    const status = statusOf(awaitingNode(breakRollout(three(), 2), 2, 200));
    expect(status).toMatchObject({ state: 'healing', reason: 'RollingUpdate' });
    expect(status.next.requests).toBeUndefined();
  });

  it('is not told to roll back when the rollout cannot be unblocked', () => {
    const refusalAfter = reason =>
      planRepair(awaitingNode(breakRollout(three(), 2), 2, 200, reason), {
        repair: 'free-rollout',
      }).guards.find(it => it.outcome === 'fail');
    expect(refusalAfter('Scheduled').next).toEqual([{ repair: 'roll-back' }]);
    const { sentence, next } = refusalAfter('Nominated');
    expect(sentence).toMatch(/waits for a node .* Waiting helps/);
    expect(next).toBeUndefined();
  });

  it.each([
    [
      { taints: [{ key: 'karpenter.sh/disrupted' }] },
      /Copy the data from the disk of node-2/,
    ],
    [{ unschedulable: true }, /Uncordon node-2/],
    [{ ready: 'Unknown' }, /Bring back/],
  ])(
    'gains nothing by it if its volume is on a node with %j',
    (node, advice) => {
      const inputs = three();
      Object.assign(inputs.nodes[2], node);
      const conflict = '3 node(s) had volume node affinity conflict.';
      const pod = makePending(inputs, 2, 200, conflict);
      const { state, text } = statusOf(
        report(inputs, pod, 'Nominated', '', 190),
      );
      expect(state).toBe('needs-person');
      expect(text).toMatch(advice);
    },
  );

  it('is offered no snapshot while its zone gets a node', () => {
    const offered = reason => {
      const inputs = withSnapshots(three());
      for (const it of inputs.persistentVolumes)
        Object.assign(it, { pinnedToNodes: undefined, pinnedToZones: ['b'] });
      inputs.persistentVolumes[2].pinnedToZones = ['empty'];
      const conflict = '3 node(s) had volume node affinity conflict.';
      const { next } = statusOf(awaitingNode(inputs, 2, 200, reason, conflict));
      return next.requests?.map(it => it.repair);
    };
    expect(offered('Scheduled')).toEqual(['restore-volumes']);
    expect(offered('TriggeredScaleUp')).toBeUndefined();
  });

  it('does not count as a replica that a forecast can rely on', () => {
    const outcomeAfter = reason =>
      forecast(
        awaitingNode(loadFixture('consul-persistent-healthy'), 2, 200, reason),
        { type: 'roll-out' },
      ).outcome;
    expect(outcomeAfter('TriggeredScaleUp')).toBe(outcomeAfter('Scheduled'));
  });

  it('is named while Consul forms', () => {
    const status = statusOf(
      awaitingNode(loadFixture('consul-forming'), 0, 200),
    );
    expect(status.state).toBe('healing');
    expect(status.text).toMatch(/node is being added.*Waiting helps/);
  });
});

describe('an app that is down during a wait', () => {
  it.each([
    [59, 'healing'],
    [61, 'needs-person'],
  ])('with one replica, after %i s is %s', (seconds, state) => {
    const inputs = awaitingNode(chartApp(), 0, seconds);
    expect(statusOf(inputs).state).toBe(state);
    expect(statusOf(inputs).text).toMatch(/Waiting helps/);
    expect(statusOf(inputs).next.requests).toBeUndefined();
    expect(assessApp(inputs, 1).identities[0].state).toBe('healing');
  });

  it('requires action without its majority', () => {
    const inputs = chartApp({ replicas: 3, env: PEERS });
    for (const ordinal of [1, 2]) awaitingNode(inputs, ordinal, 61);
    expect(statusOf(inputs)).toMatchObject({
      state: 'needs-person',
      escalatedFrom: { state: 'healing' },
    });
  });

  it.each([61, 400])('says that waiting helps Consul after %i s', seconds => {
    const inputs = loadFixture('consul-quorum-away');
    for (const { ordinal, uid } of [...inputs.pods])
      if (!inputs.probes.get(uid)?.raft) awaitingNode(inputs, ordinal, seconds);
    const { state, reason, text } = statusOf(inputs);
    expect([state, reason]).toEqual(['needs-person', 'QuorumAway']);
    expect(text).toMatch(/node is being added.*Waiting helps/);
  });

  it('is Healing if it has never run', () => {
    const inputs = awaitingNode(chartApp({ claims: {} }), 0, 600);
    expect(statusOf(inputs).state).toBe('healing');
    inputs.incarnations = { 0: { podUid: 'earlier', wasReady: true } };
    expect(statusOf(inputs).state).toBe('needs-person');
  });
});

describe('a volume that is attached elsewhere', () => {
  const attached = (seconds, words, detail = 'exclusively attached') => {
    const inputs = three();
    const pod = makePending(inputs, 2, seconds);
    const message = `${words} for volume "pvc-data-db-2" Volume is already ${detail}`;
    return report(inputs, pod, 'FailedAttachVolume', message, seconds);
  };

  it.each(['Multi-Attach error', 'Waiting for detach'])(
    'has eight minutes after "%s"',
    words => {
      const inputs = attached(470, words);
      report(inputs, inputs.pods[2], 'FailedMount', 'timed out waiting', 5);
      expect(statusOf(inputs).state).toBe('healing');
      expect(statusOf(inputs).text).toMatch(/after about six minutes/);
      expect(statusOf(attached(490, words)).reason).toBe('VolumeUnavailable');
    },
  );

  it('has two if another pod uses it', () => {
    const inputs = attached(130, 'Multi-Attach error', 'used by pod(s) backup');
    expect(statusOf(inputs).state).toBe('needs-person');
  });

  it('raises no alarm between its attachment and the start', () => {
    const inputs = attached(380, 'Multi-Attach error');
    const message = 'AttachVolume.Attach succeeded for volume "pvc-data-db-2"';
    report(inputs, inputs.pods[2], 'SuccessfulAttachVolume', message, 3);
    expect(statusOf(inputs).text).toMatch(/The pod is starting/);
  });

  it.each([
    [3_600, NOT_FILLED, 'healing'],
    [86_400, NOT_FILLED, 'needs-person'],
    [
      3_600,
      'DeadlineExceeded desc = context deadline exceeded',
      'needs-person',
    ],
    [
      3_600,
      'Aborted desc = an operation is already in progress',
      'needs-person',
    ],
  ])('from a snapshot of %i s ago, with "%s", is %s', (age, error, state) => {
    const inputs = three();
    Object.assign(inputs.claims[2], {
      hasDataSource: true,
      creationTimestamp: ago(inputs, age),
    });
    const message = `AttachVolume.Attach failed for volume "pvc-data-db-2" : rpc error: code = ${error}`;
    const pod = makePending(inputs, 2, 3_600);
    report(inputs, pod, 'FailedAttachVolume', message, 3_600, 5);
    expect(statusOf(inputs).state).toBe(state);
  });
});

describe('a PVC that waits for its provisioner', () => {
  function requested(seconds, ...events) {
    const inputs = three();
    Object.assign(makePending(inputs, 2, seconds), {
      nodeName: undefined,
      conditions: [],
    });
    const claim = Object.assign(inputs.claims[2], { phase: 'Pending' });
    report(inputs, claim, 'WaitForFirstConsumer', 'waiting', seconds);
    const request =
      "Waiting for a volume to be created either by the external provisioner 'ebs.csi.aws.com' or manually";
    report(inputs, claim, 'ExternalProvisioning', request, seconds, 0);
    for (const [reason, message] of events)
      report(inputs, claim, reason, message, seconds, 10);
    return inputs;
  }

  it('names the driver after two minutes of silence', () => {
    expect(statusOf(requested(110)).text).toMatch(/to be provisioned/);
    const { state, text } = statusOf(requested(130));
    expect(state).toBe('needs-person');
    expect(text).toMatch(/no response from provisioner ebs.csi.aws.com/);
  });

  it.each([
    [590, 'healing'],
    [610, 'needs-person'],
  ])('with a driver that works, after %i s is %s', (seconds, state) => {
    const inputs = requested(seconds, ['Provisioning', 'provisioning']);
    expect(statusOf(inputs).state).toBe(state);
  });

  it('waits for a copy that its driver reports as a failure', () => {
    const inputs = requested(7_200, [
      'ProvisioningFailed',
      'rpc error: code = Aborted desc = clone from snapshot is already in progress',
    ]);
    inputs.claims[2].hasDataSource = true;
    expect(statusOf(inputs).text).toMatch(/restore its volume.*Waiting helps/);
  });

  const failed = detail =>
    `failed to provision volume with StorageClass "disk": rpc error: code = InvalidArgument desc = CreateVolume failed: rpc error: code = InvalidArgument desc = ${detail}`;
  const TOO_SMALL = 'Disk size cannot be smaller than 4 GB';
  const DENIED = 'You are not authorized to perform this operation.';

  it.each([
    [TOO_SMALL, failed(`${'cannot insert disk: '.repeat(38)}${TOO_SMALL}`)],
    [DENIED, failed(`${DENIED} Encoded message: ${'a1_'.repeat(200)} (403)`)],
  ])('quotes "%s", and keeps the whole message', (cause, message) => {
    const { sentence, evidence } = statusOf(
      requested(
        30,
        ['ProvisioningFailed', message],
        ['Provisioning', 'provisioning'],
      ),
    );
    expect(sentence).toContain(cause);
    expect(sentence).not.toContain('rpc error');
    const values = evidence.slice(1).map(it => it.value);
    expect(values.join('')).toBe(message);
    expect(values.every(it => it.length <= 200)).toBe(true);
  });

  it('keeps the end of a message that is too long to store', () => {
    const message = failed(`${'cannot insert disk: '.repeat(99)}${TOO_SMALL}`);
    const inputs = requested(30, ['ProvisioningFailed', message]);
    expect(inputs.events.at(-1).message).toHaveLength(1024);
    expect(statusOf(inputs).sentence).toContain(TOO_SMALL);
  });
});
