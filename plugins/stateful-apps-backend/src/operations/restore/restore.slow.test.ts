import {
  coreServices,
  createServiceFactory,
} from '@backstage/backend-plugin-api';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { BackupDriver } from '../../__testUtils__/BackupDriver';
import { expectDescribed } from '../../__testUtils__/openApi';
import { RepairGatewayClient } from '../../gateway/RepairGatewayClient';
import { repairGatewayServiceRef } from '../../gateway/serviceRefs';

jest.setTimeout(300_000);

const APP = '/apps/{cluster}/{namespace}/{name}';

describe('restoring a backup', () => {
  let stage: BackupDriver;
  /** Wraps each upload of a snapshot to Consul. */
  let aroundLoad;
  let loads = 0;

  const gatewayWithFaults = createServiceFactory({
    service: repairGatewayServiceRef,
    deps: { auth: coreServices.auth, discovery: coreServices.discovery },
    factory(deps) {
      const gateway = RepairGatewayClient.create(deps);
      const load = gateway.load.bind(gateway);
      gateway.load = (...parameters) => {
        loads += 1;
        return aroundLoad(() => load(...parameters));
      };
      return gateway;
    },
  });

  beforeAll(async () => {
    stage = await BackupDriver.start({ features: [gatewayWithFaults] });
  });
  beforeEach(() => {
    aroundLoad = load => load();
    loads = 0;
    stage.onSnapshot = undefined;
    stage.policy = () => ({ result: AuthorizeResult.ALLOW });
  });
  afterAll(() => stage.stop());

  async function read(prefix = '') {
    const answer = await stage.ask('consul-0', `/v1/kv/${prefix}?recurse`);
    const entries = answer?.status === 200 ? JSON.parse(answer.text) : [];
    return Object.fromEntries(
      entries.map(({ Key, Value }) => [
        Key,
        Buffer.from(Value ?? '', 'base64').toString(),
      ]),
    );
  }

  /** An automatic backup after the previous restore may still be running. */
  const backUp = () =>
    stage.until(async () => {
      const { status, body } = await stage.api('/backups?wait=true', {});
      return status === 202 && body.backupId;
    });

  const restore = (backup, more = {}) =>
    stage.repair({ repair: 'restore', backup, ...more });

  async function approve(request, query) {
    const { body: plan } = await stage.api(`/repair-plan?${query}`);
    return stage.api('/repairs', {
      request,
      planId: plan.id,
      expiresAt: plan.expiresAt,
      name: 'consul',
      acceptsLoss: true,
      reason: 'A test.',
    });
  }

  const ended = id =>
    stage.until(async () => {
      if (stage.backends.length === 0) await stage.addBackend();
      const { body } = await stage.api(`/repairs/${id}`);
      return body.endedAt && body;
    }, 3_600_000);

  it('brings every key back after the loss of all three servers', async () => {
    await stage.put('kept', 'before the loss');
    const backup = await backUp();
    await stage.killPods(0, 1, 2);
    await stage.verdict('RecreatedEmpty');
    const recovery = await stage.until(
      async () => (await stage.list()).recovery,
    );
    expect(recovery.backupId).toBe(backup);

    const run = await restore(backup);
    expect(run).toMatchObject({
      state: 'done',
      why: 'The backup was restored and verified. Keys added: 1, changed: 0, removed: 0.',
    });
    expectDescribed(`${APP}/repairs/{id}`, 200, run);
    expect(await read()).toEqual({ kept: 'before the loss' });
    expect(JSON.stringify(run.steps)).toContain('deregistered: 3');
    expect(JSON.stringify(run.steps)).toContain('No client agent was found');
    await stage.verdict('Healthy');
  });

  it('is undone with its safety backup', async () => {
    const backup = await backUp();
    await stage.put('undo/newer', 'written later');
    const { safetyBackup } = await restore(backup);
    expect(await read('undo/')).toEqual({});
    expect((await restore(safetyBackup)).state).toBe('done');
    expect(await read('undo/')).toEqual({ 'undo/newer': 'written later' });
  });

  it('restores a prefix, and the undo touches only that prefix', async () => {
    await stage.put('app/changed', 'old');
    await stage.put('other', 'old');
    const backup = await backUp();
    await stage.put('app/changed', 'new');
    await stage.put('app/extra', 'new');
    await stage.put('other', 'new');

    const run = await restore(backup, { prefix: 'app/' });
    expect(run).toMatchObject({
      state: 'done',
      why: 'The selected keys were restored and verified. Keys written: 1. Keys deleted: 1.',
    });
    expect(await read('app/')).toEqual({ 'app/changed': 'old' });
    expect(await read('other')).toEqual({ other: 'new' });

    await stage.put('other', 'newest');
    await restore(run.safetyBackup, { prefix: 'app/' });
    expect(await read('app/')).toEqual({
      'app/changed': 'new',
      'app/extra': 'new',
    });
    expect(await read('other')).toEqual({ other: 'newest' });
    expect(loads).toBe(0);
  });

  it('refuses a prefix without keys, but not one whose keys match', async () => {
    await stage.put('shop/url', 'old');
    const backup = await backUp();
    const refused = await approve(
      { repair: 'restore', backup, prefix: 'Shop/' },
      `repair=restore&backup=${backup}&prefix=Shop/`,
    );
    expect(refused.status).toBe(409);
    expect(refused.body.error.message).toContain('starts with the prefix');

    const run = await restore(backup, { prefix: 'shop/' });
    expect(run).toMatchObject({
      state: 'done',
      why: 'No key was changed: the selected keys already match the backup. Keys written: 0. Keys deleted: 0.',
    });
    expectDescribed(`${APP}/repairs/{id}`, 200, run);
  });

  it('restores selected keys, in whatever order they are named', async () => {
    await stage.put('pick/a', 'old');
    await stage.put('pick/ab', 'old');
    const backup = await backUp();
    await stage.put('pick/a', 'new');
    await stage.put('pick/ab', 'new');
    const absent = Array.from({ length: 30 }, (_, n) => `absent/${n}`);
    const query = ['pick/a', ...absent].map(key => `&key=${key}`).join('');
    const { body } = await approve(
      { repair: 'restore', backup, keys: [...absent, 'pick/a'] },
      `repair=restore&backup=${backup}${query}`,
    );
    expect((await ended(body.id)).state).toBe('done');
    expect(await read('pick/')).toEqual({ 'pick/a': 'old', 'pick/ab': 'new' });
  });

  it('refuses an altered file before it changes anything', async () => {
    const backup = await backUp();
    await stage.put('altered', 'still here');
    const files = await readdir(stage.directory, { recursive: true });
    const name = files.find(it => it.includes(backup) && it.endsWith('.age'));
    const file = join(stage.directory, name!);
    const bytes = await readFile(file);
    bytes[bytes.length - 20] ^= 1;
    await writeFile(file, bytes);

    const run = await restore(backup);
    expect(run).toMatchObject({ state: 'stopped', isBackupRefused: true });
    expect(loads).toBe(0);
    expect(await read('altered')).toEqual({ altered: 'still here' });

    const { body } = await stage.api(
      `/repair-plan?repair=restore&backup=${backup}`,
    );
    expect(body).toMatchObject({ refusedBy: 'Applies', steps: [] });
    expect(body.guards[0].sentence).toMatch(/^The backup is damaged/);
  });

  it("shows Consul's reason if Consul refuses the snapshot", async () => {
    const backup = await backUp();
    const before = await read();
    aroundLoad = async () => {
      throw new GatewayError('invalid', 'unsupported snapshot version 7');
    };
    const run = await restore(backup);
    expect(run).toMatchObject({
      state: 'stopped',
      why: 'unsupported snapshot version 7. Nothing was restored.',
      isBackupRefused: true,
    });
    expect(await read()).toEqual(before);
  });

  it('stops if the safety backup fails, and can go on without it', async () => {
    const backup = await backUp();
    await stage.put('unsafe', 'written later');
    // Only the safety backup fails: the verification reads a snapshot too.
    stage.onSnapshot = answer =>
      loads > 0
        ? answer
        : { status: 403, headers: {}, body: Buffer.from('Permission denied') };
    const stopped = await restore(backup);
    expect(stopped).toMatchObject({
      state: 'stopped',
      isSafetyBackupFailed: true,
    });
    expect(await read('unsafe')).toEqual({ unsafe: 'written later' });

    const run = await restore(backup, { safetyBackup: 'skip' });
    expect(run.state).toBe('done');
    expect(run.safetyBackup).toBeUndefined();
    expect(await read('unsafe')).toEqual({});
  });

  it.each(['timeout', 'invalid'] as const)(
    'does not restore twice if an error (%s) arrives after the restore',
    async reason => {
      const backup = await backUp();
      aroundLoad = async load => {
        await load();
        await stage.ask('consul-0', `/v1/kv/after/${reason}`, 'kept');
        throw new GatewayError(reason, 'The answer was lost.');
      };
      expect((await restore(backup)).state).toBe('done');
      expect(loads).toBe(1);
      expect(await read('after/')).toHaveProperty([`after/${reason}`], 'kept');
    },
  );

  it('does not blame the backup for a full disk', async () => {
    const backup = await backUp();
    aroundLoad = async () => {
      const message = 'failed to read snapshot file: no space left on device';
      throw new GatewayError('invalid', message);
    };
    const run = await restore(backup);
    expect(run.state).toBe('stopped');
    expect(run.isBackupRefused).toBeUndefined();
  });

  it('waits for a restore that goes on after the connection broke', async () => {
    const backup = await backUp();
    aroundLoad = async load => {
      stage.world.clock.after(6_000, () => void load());
      throw new GatewayError('unreachable', 'The connection broke.');
    };
    expect((await restore(backup)).state).toBe('done');
    expect(loads).toBe(1);
  });

  it('reports an unknown outcome after three unanswered attempts', async () => {
    const backup = await backUp();
    aroundLoad = async () => {
      throw new GatewayError('unreachable', 'No route.');
    };
    const run = await restore(backup);
    expect(run.state).toBe('needs-person');
    expect(run.why).toContain('3 attempts to restore the backup got no answer');
    expect(loads).toBe(3);
  });

  it('fails the verification if Consul only claims to have restored', async () => {
    const backup = await backUp();
    await stage.put('stray', 'not in the backup');
    await stage.pass(30_000);
    aroundLoad = async () => {};
    const run = await restore(backup);
    expect(run.state).toBe('needs-person');
    expect(run.why).toContain('"stray"');
  });

  it('survives a backend that is killed in every step, and restores once', async () => {
    await stage.put('crash', 'old');
    const backup = await backUp();
    await stage.put('crash', 'new');
    const killedIn = new Set();
    const killed = [];
    // A step is audited after its work and before its result is journaled.
    const spy = jest.spyOn(stage.audited, 'push').mockImplementation(event => {
      if (event.step && !killedIn.has(event.actionType)) {
        killedIn.add(event.actionType);
        killed.push(stage.backends[0]);
        stage.backends[0].kill();
      }
      return 0;
    });
    const { body } = await approve(
      { repair: 'restore', backup },
      `repair=restore&backup=${backup}`,
    );
    const run = await ended(body.id);
    spy.mockRestore();
    for (const backend of killed) await backend.stop();

    expect(run.state).toBe('done');
    expect(killedIn.size).toBe(run.steps.length - 1);
    expect(loads).toBe(1);
    expect(await read('crash')).toEqual({ crash: 'old' });
  });

  it('compares an upload only for users who could see or restore it', async () => {
    const { body: file } = await stage.api(
      `/backups/${await backUp()}/download`,
    );
    const { body: upload } = await stage.api('/backups/upload', file);
    expect((await stage.api(`/backups/${upload.id}/diff`)).status).toBe(200);
    stage.policy = name => ({
      result: /download|restore/.test(name)
        ? AuthorizeResult.DENY
        : AuthorizeResult.ALLOW,
    });
    expect((await stage.api(`/backups/${upload.id}/diff`)).status).toBe(403);
  });

  it('names tokens and locks only to users who may restore or download', async () => {
    const file = await readFile(
      join(
        __dirname,
        '../../consulBackups/archive/__fixtures__/consul-1.14.11.tgz',
      ),
    );
    const { body: upload } = await stage.api('/backups/upload', file);
    const run = await restore(upload.id);
    expectDescribed(`${APP}/repairs/{id}`, 200, run);
    // The practice cluster cannot destroy sessions.
    expect(run.why).toMatch(/^The data was restored, but work is left/);
    const routes = [
      `/repairs/${run.id}`,
      '/repairs',
      `/backups/${run.safetyBackup}/diff`,
    ];
    const NAMES = /77e82982|read-app|lock2|192\.0\.2\.1/;
    const seenWithout = (denied: RegExp, paths = routes) => {
      stage.policy = name => ({
        result: denied.test(name)
          ? AuthorizeResult.DENY
          : AuthorizeResult.ALLOW,
      });
      return Promise.all(
        paths.map(async path => {
          const { status, body } = await stage.api(path);
          expect(status).toBe(200);
          return NAMES.test(JSON.stringify(body));
        }),
      );
    };
    expect(await seenWithout(/download/)).toEqual([true, true, true]);
    expect(await seenWithout(/restore/)).toEqual([true, true, true]);
    // The comparison is refused.
    const runs = routes.slice(0, 2);
    expect(await seenWithout(/download|execute/, runs)).not.toContain(true);
    const plan = `/repair-plan?repair=restore&backup=${upload.id}`;
    expect(
      await seenWithout(/download|restore/, [...runs, plan, '/timeline']),
    ).not.toContain(true);
    const { body: hidden } = await stage.api(routes[0]);
    expect(hidden.changes).toMatchObject({ areNamesHidden: true });
    expect(hidden.changes.warnings[0].count).toBeGreaterThan(0);
    expect(JSON.stringify([stage.audited, stage.notifications])).not.toMatch(
      NAMES,
    );

    stage.policy = () => ({ result: AuthorizeResult.ALLOW });
    await restore(run.safetyBackup);
  });

  it.each(['stateful-apps.backup.restore', 'stateful-apps.repair.execute'])(
    'requires the permission %s',
    async denied => {
      const backup = await backUp();
      stage.policy = name => ({
        result: name === denied ? AuthorizeResult.DENY : AuthorizeResult.ALLOW,
      });
      const { status, body } = await approve(
        { repair: 'restore', backup },
        `repair=restore&backup=${backup}`,
      );
      expect(status).toBe(403);
      expect(body.error.message).toContain(denied);
    },
  );

  it.each([
    ['', 400, 'backup: must be the ID of a backup'],
    ['&backup=x&prefix=', 400, 'prefix: must not be empty'],
    ['&backup=x&prefix=a&key=b', 400, 'cannot be combined with keys'],
    [`&backup=x${'&key=k'.repeat(101)}`, 400, 'at most 100 keys'],
    ['&backup=unknown', 404, 'unknown'],
  ])('explains a bad request (%#)', async (query, status, message) => {
    const answer = await stage.api(`/repair-plan?repair=restore${query}`);
    expect(answer.status).toBe(status);
    expect(answer.body.error.message).toContain(message);
  });
});
