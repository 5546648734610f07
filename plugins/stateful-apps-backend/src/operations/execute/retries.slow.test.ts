import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { nextMove } from '@stateful-apps/engine/operations';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { approvedRun } from '../../__testUtils__/approvedRun';
import { RepairHarness } from '../../__testUtils__/RepairHarness';
import { planOf } from '../../__testUtils__/repairPlans';

jest.setTimeout(120_000);

const MINUTE = 60_000;
const inputs = quorumLostInputs();
const PROVE = { type: 'prove-copy', rescuePod: 'scratch' };
const REMOVE = { type: 'remove-rescue', rescuePod: 'scratch' };
const HOLD = { type: 'hold-clients', services: ['consul'] };
const RELEASE = { type: 'release-clients', services: ['consul'] };

let rig;
beforeEach(async () => {
  rig = await RepairHarness.open(inputs);
});
afterEach(() => rig.close());

/** Resumes a run that was cancelled during a step, while each read or patch of one resource fails. */
async function resume(
  actions,
  { step = 0, resource = 'leases', reason = 'forbidden', isSeen = false } = {},
) {
  const { journal, gateway, clock } = rig;
  const { id } = await journal.add(
    approvedRun(inputs, { plan: planOf(inputs, actions) }),
  );
  const hold = await journal.take((await journal.open())[0], 'earlier');
  for (let index = 0; index <= step; index++)
    await journal.writeStep(hold, index, {
      startedAt: inputs.now,
      notes: [],
      ...(index < step && { outcome: 'done' }),
    });
  await journal.release(hold);
  await journal.cancel(id);

  const attempts = [];
  const getObject = gateway.getObject.bind(gateway);
  let isBroken = true;
  gateway.getObject = async ref => {
    if (!isBroken || ref.resource !== resource) return getObject(ref);
    attempts.push(clock.elapsed());
    throw new GatewayError(reason, `Request ${attempts.length} failed`);
  };
  const patchObject = gateway.patchObject.bind(gateway);
  gateway.patchObject = async (ref, ...rest) => {
    if (!isBroken || ref.resource !== resource)
      return patchObject(ref, ...rest);
    throw new GatewayError(reason, 'The patch failed');
  };
  const { logger } = rig.start({ decide: nextMove, isSeen: () => isSeen });
  const start = clock.elapsed();
  return {
    attempts,
    logger,
    heal: () => (isBroken = false),
    async atMinute(minute) {
      await rig.until(() => clock.elapsed() - start >= minute * MINUTE);
      await rig.hasEnded(id);
      return journal.find(inputs.ref, id);
    },
  };
}

it('says why a cleanup gets no Lease, backs off, logs once, and ends with the name of the pod', async () => {
  const { atMinute, attempts, logger } = await resume([PROVE, REMOVE]);
  expect(await atMinute(1.9)).toMatchObject({
    state: 'running',
    why: 'The repair was cancelled.',
    steps: [{}, { notes: [{ text: expect.stringMatching(/^Request/) }] }],
  });
  expect(attempts.length).toBeLessThan(25);
  expect(logger.warn).toHaveBeenCalledTimes(1);
  expect(await atMinute(2.5)).toMatchObject({
    state: 'needs-person',
    why: expect.stringMatching(
      /cancelled. Pod scratch could not be deleted.*Request/,
    ),
  });
});

it('finishes a rollback whose Service was deleted', async () => {
  const { atMinute } = await resume([HOLD, RELEASE], {
    resource: 'services',
    reason: 'not-found',
    isSeen: true,
  });
  expect((await atMinute(0.5)).state).toBe('stopped');
});

it('unblocks clients before a cleanup that starts and never succeeds', async () => {
  const { atMinute } = await resume([PROVE, HOLD, RELEASE, REMOVE], {
    step: 1,
    resource: 'pods',
    reason: 'timeout',
    isSeen: true,
  });
  expect((await atMinute(0.1)).steps[2].outcome).toBe('done');
  expect((await atMinute(2.5)).why).toContain('Pod scratch could not');
});

it.each([
  ['is visible', { isSeen: true }],
  [
    'has a Service that refuses patches',
    { isSeen: true, resource: 'services' },
  ],
  ['may exist behind an untrusted certificate', { reason: 'untrusted' }],
  ['may exist in a silent cluster', { reason: 'unreachable' }],
])(
  'keeps trying to unblock the clients of an app that %s',
  async (_, fault) => {
    const { atMinute, heal } = await resume([HOLD, RELEASE], fault);
    expect((await atMinute(11)).state).toBe('running');
    heal();
    expect(await atMinute(11.5)).toMatchObject({
      state: 'stopped',
      steps: [{}, { outcome: 'done' }],
    });
  },
);

it.each([
  ['Client traffic is still blocked', [HOLD, RELEASE]],
  ['statefulset-before.json', [{ type: 'recreate-set', setUid: 'old' }]],
])(
  'ends once the namespace is gone, and reports "%s"',
  async (text, actions) => {
    const { atMinute } = await resume(actions);
    expect((await atMinute(9)).state).toBe('running');
    expect(await atMinute(11)).toMatchObject({
      state: 'needs-person',
      why: expect.stringContaining(text),
    });
  },
);

it.each(['fails', 'finds a changed pod'])(
  'backs off an undo that %s, and still notices the end',
  async fault => {
    const pods = [{ pod: 'consul-0', podUid: 'another' }];
    const id = await rig.approve([{ type: 'delete-pods', pods }]);
    const { gateway, clock } = rig;
    const getObject = gateway.getObject.bind(gateway);
    let attempts = 0;
    gateway.getObject = async ref => {
      if (ref.resource !== 'pods') return getObject(ref);
      attempts += 1;
      if (fault === 'fails') throw new GatewayError('timeout', 'No answer');
      return getObject(ref);
    };
    const end = clock.elapsed() + 2 * MINUTE;
    rig.start({
      decide: () =>
        clock.elapsed() < end
          ? { move: 'take-back', step: 0, why: 'It was refused.' }
          : { move: 'end', state: 'stopped', why: 'It is over.' },
    });
    await rig.ended(id);
    expect(attempts).toBeGreaterThan(8);
    expect(attempts).toBeLessThan(25);
    expect(clock.elapsed() - end).toBeLessThan(4_000);
  },
);
