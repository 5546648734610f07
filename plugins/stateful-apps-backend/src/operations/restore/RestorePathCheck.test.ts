import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { planRestore } from '@stateful-apps/engine/operations';
import { loadFixture } from '@stateful-apps/engine/testUtils';
import { buildSnapshot, streamOf } from '../../__testUtils__/snapshots';
import { RestorePathCheck } from './RestorePathCheck';

async function planner(facts, request = {}, read = streamOf) {
  const inputs = loadFixture('consul-healthy');
  inputs.statefulSet.labels.chart = 'consul-helm';
  const file = await buildSnapshot([[17, { AccessorID: 'saved' }]]);
  const backup = {
    createdAt: inputs.now,
    consul: { version: '1.22.5' },
    snapshot: { bytes: 10, stateBytes: 100 },
  };
  const run = async () => {
    if (facts instanceof Error) throw facts;
    return { exitCode: 0, stdout: JSON.stringify(facts), stderr: '' };
  };
  const repository = { read: () => read(file) };
  const check = new RestorePathCheck({ run }, { repository });
  return () =>
    check.addTo(planRestore(inputs, request, backup), inputs, backup);
}

const INTACT = expect.stringContaining('file is intact');
const PATH = expect.stringContaining('disk space');

const planWith = async (facts, request?) => (await planner(facts, request))();

it.each([
  [
    { token: { isConfigured: false, accessorId: 'new' } },
    'global.acls.bootstrapToken',
  ],
  [{ tempFreeBytes: 109 }, 'temp directory'],
])('refuses a whole restore with %j', async (facts, fix) => {
  const plan = await planWith(facts);
  expect(plan).toMatchObject({ refusedBy: 'CanRestore', steps: [] });
  expect(plan.guards.at(-1).sentence).toContain(fix);
  expect((await planWith(facts, { prefix: 'a/' })).refusedBy).toBeUndefined();
});

it.each([{ isConfigured: true }, { isConfigured: false, accessorId: 'saved' }])(
  'accepts the token %j',
  async token => {
    const { refusedBy, notChecked } = await planWith({ token });
    expect([refusedBy, notChecked]).toEqual([undefined, [INTACT]]);
  },
);

it('keeps reading a slow backup, for the next plan', async () => {
  const limit = new AbortController();
  jest.spyOn(AbortSignal, 'timeout').mockReturnValueOnce(limit.signal);
  let arrive;
  const read = jest.fn(async function* slowly(file) {
    limit.abort();
    await new Promise(resolve => (arrive = resolve));
    yield* streamOf(file);
  });
  const token = { isConfigured: false, accessorId: 'new' };
  const plan = await planner({ token }, {}, read);
  expect((await plan()).notChecked).toEqual([INTACT, PATH]);
  arrive();
  expect((await plan()).refusedBy).toBe('CanRestore');
  expect(read).toHaveBeenCalledTimes(1);
});

it('lists a silent server as not checked', async () => {
  const plan = await planWith(new GatewayError('timeout', 'No response.'));
  expect(plan.refusedBy).toBeUndefined();
  expect(plan.notChecked).toEqual([INTACT, PATH]);
});
