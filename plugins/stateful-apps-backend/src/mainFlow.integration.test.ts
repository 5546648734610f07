import { parseConsulInput } from '@stateful-apps/backstage-plugin-common';
import { RepairDriver } from './__testUtils__/RepairDriver';

// Uses real HTTP to the practice cluster, and minutes of simulated time.
jest.setTimeout(600_000);

let stage;
afterEach(() => stage.stop());

it('creates a Consul cluster, and recovers its data after it loses two servers', async () => {
  stage = await RepairDriver.start('claim', 'shop', {
    create: parseConsulInput({
      cluster: 'practice',
      namespace: 'course',
      name: 'shop',
      persistence: { type: 'emptyDir' },
    }),
  });
  const servers = await stage.names();
  expect(servers).toEqual(['shop-0', 'shop-1', 'shop-2']);
  const read = async pod =>
    (await stage.ask(pod, '/v1/kv/order?raw&stale'))?.text;
  await stage.ask('shop-0', '/v1/kv/order', 'paid');
  await stage.until(async () => (await read('shop-0')) || undefined);

  const pods = servers.slice(1);
  await stage.act({ kind: 'delete-pods', pods, graceSeconds: 0 });

  expect(await stage.ended(await stage.repair())).toMatchObject({
    state: 'done',
    why: expect.stringMatching(/^Recovered the data of shop-0/),
  });
  for (const pod of servers) expect(await read(pod)).toBe('paid');
});
