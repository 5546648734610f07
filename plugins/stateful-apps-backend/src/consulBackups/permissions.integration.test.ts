import { mockCredentials } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { statefulAppsAppReadPermission } from '@stateful-apps/backstage-plugin-common';
import {
  createStatefulAppsConditionalDecision,
  statefulAppsConditions,
} from '@stateful-apps/backstage-plugin-node';
import { BackupDriver } from '../__testUtils__/BackupDriver';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { startPlugin } from '../__testUtils__/startPlugin';

jest.setTimeout(100_000);

const ALLOW = { result: AuthorizeResult.ALLOW } as const;
const DENY = { result: AuthorizeResult.DENY } as const;
const DOWNLOAD = 'stateful-apps.snapshot.download';
const OURS = 'group:default/ours';
const THEIRS = 'group:default/theirs';

const component = (name: string, owner: string) => ({
  apiVersion: 'backstage.io/v1alpha1',
  kind: 'Component',
  metadata: { namespace: 'default', name },
  relations: [{ type: 'ownedBy', targetRef: owner }],
});
const memberOf = (...claims: string[]) =>
  createStatefulAppsConditionalDecision(
    statefulAppsAppReadPermission,
    statefulAppsConditions.isEntityOwner({ claims }),
  );

describe('backup permissions', () => {
  let stage: BackupDriver;
  let id: string;

  beforeAll(async () => {
    stage = await BackupDriver.start({
      entities: [
        component('consul', OURS),
        component('consul-persistent', THEIRS),
      ],
    });
    id = (await stage.backUp()).backupId!;
  });
  beforeEach(() => {
    stage.policy = () => ALLOW;
  });
  afterAll(() => stage.stop());

  /** Deletes the StatefulSet, and creates an empty one that is linked to a component. */
  async function recreate(entity: string) {
    const { store } = stage.world;
    const { metadata, spec } = store.get('statefulsets', 'course', 'consul')!;
    store.delete('statefulsets', 'course', 'consul');
    await stage.killPods(0, 1, 2);
    await stage.until(async () => {
      const { status } = await stage.api('');
      return status !== 200 && status !== 503;
    });
    const deleted = await stage.api('/backups');
    store.create('statefulsets', {
      spec,
      metadata: {
        name: metadata.name,
        namespace: 'course',
        labels: { 'stateful-apps.io/entity': `component.default.${entity}` },
      },
    } as any);
    await stage.verdict('Healthy');
    return deleted;
  }

  it.each([
    ['app.read', '/backups', undefined, []],
    [
      'app.read',
      '/backups/runs/00000000-0000-4000-8000-000000000000',
      undefined,
      [],
    ],
    ['app.read', '/backups/ID/diff', undefined, []],
    ['backup.create', '/backups', {}, ['create', 'upload']],
    [
      'backup.create',
      '/backups/upload',
      Buffer.from('x'),
      ['create', 'upload'],
    ],
    ['snapshot.download', '/backups/ID/download', undefined, ['download']],
    [
      'snapshot.download',
      '/backups/ID/diff?values=true',
      undefined,
      ['download'],
    ],
    ['backup.rehearse', '/backups/ID/rehearsals', {}, ['rehearse']],
  ])('requires %s for %s', async (name, path, body, operations) => {
    stage.policy = it => (it === `stateful-apps.${name}` ? DENY : ALLOW);
    const answer = await stage.api(path.replace('ID', id), body);
    expect(answer.status).toBe(403);
    const { message } = answer.body.error;
    expect(message).toContain(`stateful-apps.${name}`);
    expect(stage.audited).toContainEqual(
      expect.objectContaining({
        error: message,
        initiator: 'user:default/mock',
      }),
    );
    const { denied = {} } = (await stage.api('/backups')).body;
    expect(Object.keys(denied).sort()).toEqual(operations);
  });

  it.each(['repair.execute', 'backup.restore'])(
    'requires %s for a restore',
    async name => {
      stage.policy = it => (it === `stateful-apps.${name}` ? DENY : ALLOW);
      expect((await stage.list()).denied).toEqual({
        restore: expect.stringContaining(name),
      });
    },
  );

  it('compares only for users who may restore or download', async () => {
    const compareWithout = (denied: RegExp) => {
      stage.policy = it => (denied.test(it) ? DENY : ALLOW);
      return stage.api(`/backups/${id}/diff`);
    };
    expect((await compareWithout(/download/)).status).toBe(200);
    expect((await compareWithout(/restore|execute/)).status).toBe(200);

    stage.onSnapshot = jest.fn(answer => answer);
    for (const denied of [/download|restore/, /download|execute/]) {
      const { status, body } = await compareWithout(denied);
      expect(status).toBe(403);
      expect(body.error.message).toMatch(
        /download, or the permissions to restore/,
      );
    }
    expect(stage.onSnapshot).not.toHaveBeenCalled();
    stage.onSnapshot = undefined;
  });

  it('lets a service list backups, and nothing else', async () => {
    const headers = { authorization: mockCredentials.service.header() };
    const { body } = await stage.api('/backups', undefined, { headers });
    expect(body.items).toHaveLength(1);
    expect(Object.keys(body.denied)).toHaveLength(5);
    for (const [path, content] of [
      ['/backups', {}],
      ['/backups/upload', Buffer.from('x')],
      [`/backups/${id}/download`],
      [`/backups/${id}/diff`],
      [`/backups/${id}/rehearsals`, {}],
    ] as const) {
      expect((await stage.api(path, content, { headers })).status).toBe(403);
    }
  });

  it("requires the download permission on another app's backup", async () => {
    const theirs = (await stage.backUp('consul-persistent')).backupId!;
    stage.policy = () => memberOf(OURS);
    expect((await stage.api(`/backups/${id}/download`)).status).toBe(200);
    const absent = await stage.api('/backups/absent/diff');
    for (const [path, body] of [['diff'], ['download'], ['rehearsals', {}]]) {
      const answer = await stage.api(`/backups/${theirs}/${path}`, body as any);
      expect(answer.status).toBe(404);
      expect(answer.body.error.message).toBe(
        absent.body.error.message.replace('absent', theirs),
      );
    }
    stage.policy = it => (it === DOWNLOAD ? memberOf(THEIRS) : memberOf(OURS));
    expect((await stage.api(`/backups/${theirs}/diff`)).status).toBe(200);
  });

  it("asks to confirm another app's backup only if its owner differs", async () => {
    const { backupId } = await stage.backUp('consul-persistent');
    const path = `/repair-plan?repair=restore&backup=${backupId}`;
    const lossOf = () =>
      stage.until(async () => (await stage.api(path)).body.loss);
    const link = (entity: string) =>
      stage.world.store.update('statefulsets', 'course', 'consul', draft => {
        const { labels, annotations } = draft.metadata;
        labels!['stateful-apps.io/entity'] = `component.default.${entity}`;
        annotations!['stateful-apps.io/entity'] = `component:default/${entity}`;
      });
    expect((await lossOf()).isForeignBackup).toBe(true);

    link('consul-persistent');
    await stage.until(async () => !(await lossOf()).isForeignBackup, 90_000);
    expect((await lossOf()).sentence).toContain(
      'another app: course/consul-persistent on practice.',
    );
    stage.policy = it => (it === DOWNLOAD ? DENY : ALLOW);
    expect((await stage.api(path)).status).toBe(404);

    stage.policy = () => ALLOW;
    link('consul');
    await stage.until(async () => (await lossOf()).isForeignBackup, 90_000);
  });

  it('gives a recreated StatefulSet the backups of its own owner only', async () => {
    const deleted = await recreate('consul');
    expect(deleted.body.items).toMatchObject([{ id, isForeign: true }]);
    stage.policy = it => (it === DOWNLOAD ? DENY : memberOf(OURS));
    const same = await stage.list();
    expect(same.items).toMatchObject([{ id, owners: [OURS] }]);
    expect(same.items[0].isForeign).toBeUndefined();
    expect(same.status).toEqual({ state: 'none' });
    await stage.backUp();
    expect((await stage.list()).items[0].afterLossAt).toBeDefined();

    stage.policy = () => ALLOW;
    await recreate('consul-persistent');
    stage.policy = () => memberOf(THEIRS);
    expect(await stage.list()).toMatchObject({ items: [], runs: [] });
    expect((await stage.api(`/backups/${id}/download`)).status).toBe(404);
    stage.policy = () => memberOf(THEIRS, OURS);
    expect((await stage.list()).items).toMatchObject([
      { isForeign: true },
      { id, isForeign: true },
    ]);
    expect((await stage.api(`/backups/${id}/download`)).status).toBe(200);
  });

  it('tells everyone of a recreated, empty app, but names the backup only to its users', async () => {
    stage.policy = () => ALLOW;
    await stage.put('precious', 'data');
    const { backupId } = await stage.backUp();
    await recreate('consul');
    const shared = await stage.until(
      async () => (await stage.api('')).body.backup?.missingData,
    );
    expect(shared.reason).toBe('Recreated');
    expect(shared).not.toHaveProperty('backupId');
    expect((await stage.list()).status.missingData).toEqual({
      ...shared,
      backupId,
    });
    stage.policy = it => (it === DOWNLOAD ? DENY : ALLOW);
    expect((await stage.list()).status.missingData).toEqual(shared);
  });
});

describe('disabled backups', () => {
  const backups = { enabled: true, clusters: [] };

  it.each([
    [{}, 'statefulApps.backups.enabled'],
    [{ statefulApps: { backups } }, 'permission.enabled'],
  ])('give the reason with the config %j', async (config, reason) => {
    const plugin = await startPlugin({ gateway: new FakeGateway(), config });
    try {
      const url = `${plugin.url}/apps/one/course/consul/backups`;
      const view = await (await fetch(url)).json();
      expect(view.disabled).toContain(reason);
      expect(view.denied.restore).toContain(reason);
      const refused = await fetch(url, { method: 'POST' });
      expect(refused.status).toBe(403);
      expect((await refused.json()).error.message).toContain(reason);
    } finally {
      await plugin.stop();
    }
  });
});
