import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { OPERATIONS } from '@stateful-apps/backstage-plugin-common/internal';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { approvalOf } from '../__testUtils__/approvalOf';
import { BackupDriver } from '../__testUtils__/BackupDriver';
import { expectDescribed } from '../__testUtils__/openApi';
import { RepairGatewayClient } from '../gateway/RepairGatewayClient';

jest.setTimeout(600_000);

const APP = '/apps/{cluster}/{namespace}/{name}';
const read = path => readFileSync(join(__dirname, path));

/** The keys of this test, and a token, a policy, a lock and an address of the uploaded snapshot. */
const MARKED =
  /.{0,120}(marked\/|marked"|77e82982|read-app|lock2|192\.0\.2\.1).{0,40}/g;

/** Every route that answers a GET and ends. The streams send the same views. */
const ROUTES = Object.entries<object>(
  parse(`${read('../schema/routes.yaml')}`).paths,
)
  .filter(([path, methods]) => 'get' in methods && !path.endsWith('/events'))
  .map(([path]) => path);

let stage: BackupDriver;
beforeAll(async () => {
  stage = await BackupDriver.start({ data: 'claim' });
});
afterAll(() => stage.stop());

const allow = (names: RegExp) => {
  stage.policy = name => ({
    result: names.test(name) ? AuthorizeResult.ALLOW : AuthorizeResult.DENY,
  });
};

const backUp = () =>
  stage.until(async () => {
    const { status, body } = await stage.api('/backups?wait=true', {});
    return status === 202 && body.backupId;
  });

/** The marked names in all that a user with only the read permission gets. */
async function leaks(): Promise<string[]> {
  const ids = [
    ...(await stage.api('/repairs')).body.repairs,
    ...(await stage.list()).items,
  ].map(it => it.id);
  const paths = new Set([
    ...ROUTES.flatMap(path => ids.map(id => path.replace('{id}', id))),
    ...Object.keys(OPERATIONS).map(it => `${APP}/repair-plan?repair=${it}`),
    ...ids.map(id => `${APP}/repair-plan?repair=restore&backup=${id}`),
  ]);
  allow(/app\.read$/);
  const texts = [JSON.stringify(stage.notifications)];
  for (const path of paths) {
    const url =
      stage.backends[0].url +
      path.replace(APP, `/apps/practice/course/${stage.set}`);
    texts.push(await stage.during(fetch(url).then(it => it.text())));
  }
  allow(/./);
  expect(texts.join()).toContain('"approvedBy"');
  return texts.join().match(MARKED) ?? [];
}

/** Calls `hook` after each of the gateway's commands and uploads. */
function after(method: 'run' | 'load', hook: (argument: any) => unknown) {
  const real: Function = RepairGatewayClient.prototype[method];
  return jest
    .spyOn(RepairGatewayClient.prototype, method)
    .mockImplementation(async function spy(this: unknown, ...args: any[]) {
      const result = await real.apply(this, args);
      await hook(args[1]);
      return result;
    });
}

const write = (key: string) =>
  stage.ask(`${stage.set}-0`, `/v1/kv/${key}`, `${stage.now()}`);

async function restoreKey(backup: string, key: string) {
  const query = `repair=restore&backup=${backup}&key=${key}`;
  const request = { repair: 'restore', backup, keys: [key] } as const;
  const { id } = await stage.until(async () => {
    const { body: plan } = await stage.api(`/repair-plan?${query}`);
    const approval = approvalOf(plan, {
      request,
      name: stage.set,
      reason: 'A test.',
    });
    const { status, body } = await stage.api('/repairs', approval);
    return status === 202 && body;
  });
  return stage.until(async () => {
    const { body } = await stage.api(`/repairs/${id}`);
    return body.endedAt && body;
  }, 3_600_000);
}

it('shows a viewer no name of a key, a token or a service', async () => {
  await stage.put('marked/a', 'old');
  const backup = await backUp();

  // A client writes during each restore.
  let spy = after('load', () => write('marked/late'));
  const whole = await stage.repair({ repair: 'restore', backup });
  spy.mockRestore();
  expect(JSON.stringify(whole.steps)).toContain('marked/late');

  await stage.put('marked/a', 'new');
  spy = after('run', it => it.command === 'write-keys' && write('marked/a'));
  const raced = await stage.repair({
    repair: 'restore',
    backup,
    prefix: 'marked',
  });
  spy.mockRestore();
  expect(raced.why).toContain('differ from the backup again: 1 (marked/a)');
  expectDescribed(`${APP}/repairs/{id}`, 200, raced);

  await stage.put('marked/a', 'newer');
  spy = after('run', ({ command }) => {
    if (command === 'write-keys') throw new Error('Cannot set key "marked/a".');
  });
  const failed = await restoreKey(backup, 'marked/a');
  spy.mockRestore();
  await stage.verdict('OperationUnfinished');
  expect((await stage.api(`/repairs/${failed.id}`)).body.next).toMatchObject([
    { backup, keys: ['marked/a'] },
    { backup: failed.safetyBackup, keys: ['marked/a'] },
  ]);
  expect(await leaks()).toEqual([]);
  await restoreKey(backup, 'marked/a');

  await stage.api(`/backups/${backup}/rehearsals`, {});
  await stage.repair({ repair: 'restart' });
  const snapshot = read('../backups/snapshot/__fixtures__/consul-1.14.11.tgz');
  const { body: upload } = await stage.api('/backups/upload', snapshot);
  const foreign = await stage.repair({ repair: 'restore', backup: upload.id });
  expect(JSON.stringify(foreign)).toMatch(MARKED);
  expect(await leaks()).toEqual([]);
});

it('does not tell a viewer whether a key exists', async () => {
  const query = `repair=restore&backup=${await backUp()}&prefix=absent/`;
  const isRefused = async () =>
    JSON.stringify(await stage.api(`/repair-plan?${query}`)).includes(
      'No key in the backup',
    );
  await stage.until(isRefused);
  allow(/app\.read$/);
  expect(await isRefused()).toBe(false);
});
