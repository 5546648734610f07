import { parseConsulInput } from '@stateful-apps/backstage-plugin-common';
import { BackupDriver } from '../__testUtils__/BackupDriver';
import { RepairDriver } from '../__testUtils__/RepairDriver';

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
      tls: false,
      acls: false,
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

it('backs up a Consul cluster, and restores an overwritten key', async () => {
  stage = await BackupDriver.start({ data: 'claim' });
  await stage.put('order', 'paid');
  await stage.backUp();
  const [{ id }] = (await stage.list()).items;
  await stage.put('order', 'overwritten');

  const run = await stage.repair({ repair: 'restore', backup: id });

  expect(run).toMatchObject({ state: 'done' });
  const { text } = await stage.ask(`${stage.set}-0`, '/v1/kv/order?raw');
  expect(text).toBe('paid');
});
