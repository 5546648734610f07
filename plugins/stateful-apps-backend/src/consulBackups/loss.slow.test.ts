import { ANNOTATION_ACCEPTED_LOSS } from '@stateful-apps/backstage-plugin-common';
import { BackupDriver } from '../__testUtils__/BackupDriver';
import { expectDescribed } from '../__testUtils__/openApi';
import { buildSnapshot, keyRecord } from '../__testUtils__/snapshots';

jest.setTimeout(300_000);

describe('backups around a loss', () => {
  let stage: BackupDriver;
  afterEach(() => stage.stop());

  const find = async id => (await stage.list()).items.find(it => it.id === id);
  const withTrigger = async trigger =>
    (await stage.list()).items.filter(it => it.trigger === trigger);

  it('saves the survivor once per outage, and the cluster after its repair', async () => {
    stage = await BackupDriver.start({ data: 'emptyDir' });
    await stage.addBackend();
    await stage.put('precious', 'data');
    await stage.pass(1000);
    await stage.killPods(1, 2);
    const [saved] = await stage.until(async () => {
      const backups = await withTrigger('quorum-lost');
      return backups.length > 0 && backups;
    });
    expect(saved.counts?.keys).toBe(1);
    expect(saved.afterLossAt).toBeUndefined();
    await stage.backends[1].stop();
    await stage.pass(30_000, 500);

    const repair = await stage.repair({ repair: 'quorum' });
    expect(repair.state).toBe('done');
    const after = await stage.until(
      async () => (await withTrigger('after-repair'))[0],
    );
    expect(after.createdAt >= repair.endedAt).toBe(true);
    expect(after.counts?.keys).toBe(1);
    expect(after.afterLossAt).toBeUndefined();
    await stage.pass(15_000, 500);
    expect((await stage.list()).items.map(it => it.trigger)).toEqual([
      'after-repair',
      'quorum-lost',
    ]);
  });

  it('offers and keeps the backup from before the loss', async () => {
    const retention = { last: 1, daily: 0, weekly: 0 };
    stage = await BackupDriver.start({ backups: { retention } });
    for (let i = 0; i < 30; i++) await stage.put(`key-${i}`, 'data');
    const good = await stage.backUp();
    await stage.killPods(0, 1, 2);
    await stage.verdict('RecreatedEmpty');
    // The cluster ID can follow the leader by one probe.
    await stage.pass(15_000);
    const { verdict } = await stage.verdict('RecreatedEmpty');
    expect(verdict.next?.sentence).toBe(
      'Restore a backup, or accept the loss.',
    );

    await stage.put('new', 'data');
    await stage.backUp();
    const { afterLossAt } = (await find((await stage.backUp()).backupId))!;
    const view = await stage.list();
    expectDescribed('/apps/{cluster}/{namespace}/{name}/backups', 200, view);
    expect(view.recovery).toMatchObject({
      backupId: good.backupId,
      lostAt: afterLossAt,
    });
    await stage.pass(15_000, 500);
    expect((await stage.api('')).body.verdict.reason).toBe('RecreatedEmpty');

    stage.annotate(
      ANNOTATION_ACCEPTED_LOSS,
      new Date(stage.now()).toISOString(),
    );
    await stage.verdict('Healthy');
    expect((await stage.list()).recovery).toBeUndefined();
    await stage.loseDatabase();
    await stage.verdict('Healthy');
    const later = await stage.backUp();
    expect((await find(later.backupId))?.afterLossAt).toBe(afterLossAt);
    expect(await find(good.backupId)).toBeDefined();
  });

  it('keeps the backup that a restore uses, and takes no other meanwhile', async () => {
    const retention = { last: 1, daily: 0, weekly: 0 };
    stage = await BackupDriver.start({ backups: { retention } });
    const { backupId } = await stage.backUp();
    const { body: file } = await stage.api(`/backups/${backupId}/download`);
    const upload = async () =>
      (await stage.api('/backups/upload', file)).body.id;
    const used = await upload();
    let release: (() => void) | undefined;
    stage.onSnapshot = answer =>
      new Promise(resolve => {
        release = () => resolve(answer);
      });
    const restoring = stage.repair({ repair: 'restore', backup: used });
    await stage.until(() => release);

    expect((await stage.api('/backups', {})).status).toBe(409);
    const unused = await upload();
    await upload();
    expect(await find(unused)).toBeUndefined();
    expect(await find(used)).toBeDefined();
    stage.onSnapshot = undefined;
    release!();
    expect((await restoring).state).toBe('done');
  });

  it('reports a drop in keys once, and keeps the backup from before it', async () => {
    const retention = { last: 1, daily: 0, weekly: 0 };
    stage = await BackupDriver.start({ backups: { retention } });
    await stage.addBackend();
    for (let i = 0; i < 12; i++) await stage.put(`key-${i}`, 'data');
    const { backupId } = await stage.backUp();
    const Index = (await find(backupId))?.consul.index;
    const small = await buildSnapshot([keyRecord('left', '')], { Index });
    stage.onSnapshot = answer => ({ ...answer, body: small });
    const first = await stage.backUp();
    await stage.backUp();
    await stage.backUp();
    await stage.pass(15_000, 500);

    const view = await stage.list();
    expectDescribed('/apps/{cluster}/{namespace}/{name}/backups', 200, view);
    expect(view.items.map(it => it.counts?.keys)).toEqual([1, 1, 12]);
    expect((await find(first.backupId))?.beforeDrop?.id).toBe(backupId);
    expect((await stage.api('')).body.backup.missingData).toMatchObject({
      reason: 'KeysDropped',
      backupId,
    });
    expect(
      stage.notifications
        .map(it => it.payload)
        .filter(it => it.topic === 'backup'),
    ).toMatchObject([{ description: expect.stringContaining('from 12 to 1') }]);
  });

  it('stops marking backups once the loss is restored', async () => {
    stage = await BackupDriver.start();
    for (let i = 0; i < 30; i++) await stage.put(`key-${i}`, 'data');
    const { backupId } = await stage.backUp();
    await stage.killPods(0, 1, 2);
    await stage.verdict('RecreatedEmpty');
    const repair = await stage.repair({ repair: 'restore', backup: backupId! });
    expect(repair.state).toBe('done');
    const after = await stage.until(
      async () => (await withTrigger('after-repair'))[0],
    );
    expect(after.afterLossAt).toBeUndefined();
    expect(after.counts?.keys).toBe(30);
    expect((await withTrigger('safety'))[0].afterLossAt).toBeDefined();
    await stage.verdict('Healthy');
  });

  it('reports the loss again after its restore is undone', async () => {
    stage = await BackupDriver.start();
    for (let i = 0; i < 30; i++) await stage.put(`key-${i}`, 'data');
    const good = (await find((await stage.backUp()).backupId))!;
    await stage.killPods(0, 1, 2);
    await stage.verdict('RecreatedEmpty');
    await stage.put('new', 'data');
    await stage.backUp();
    expect((await stage.list()).status.lastAt).toBe(good.createdAt);
    const restore = async backup => {
      const run = await stage.repair({ repair: 'restore', backup });
      expect(run.state).toBe('done');
      const after = await stage.until(async () =>
        (await withTrigger('after-repair')).find(
          it => it.createdAt >= run.endedAt,
        ),
      );
      return { ...run, after };
    };
    const first = await restore(good.id);
    await stage.verdict('Healthy');

    const undo = await restore(first.safetyBackup);
    expect(undo.plan.loss.sentence).toContain('is lost again');
    expect(undo.why).toContain('the lost data is missing');
    expect(undo.after.isDuringLoss).toBe(true);
    await stage.backends[0].stop();
    await stage.addBackend();
    await stage.pass(30_000, 500);
    const { verdict } = await stage.verdict('RecreatedEmpty');
    expect(verdict.sentence).toContain('lost again');
    const view = await stage.list();
    expectDescribed('/apps/{cluster}/{namespace}/{name}/backups', 200, view);
    expect(view.recovery?.backupId).toBe(undo.safetyBackup);
    expect(view.status.lastAt).toBe((await find(undo.safetyBackup))?.createdAt);

    const { body: file } = await stage.api(
      `/backups/${undo.after.id}/download`,
    );
    const { body: upload } = await stage.api('/backups/upload', file);
    expect((await restore(upload.id)).after.isDuringLoss).toBe(true);
    await stage.pass(30_000, 500);
    await stage.verdict('RecreatedEmpty');

    const { after } = await restore(undo.safetyBackup);
    expect(after).toMatchObject({ counts: { keys: 30 } });
    expect(after.afterLossAt).toBeUndefined();
    await stage.verdict('Healthy');
  });

  it('accepts only the loss that the user saw, and only with the permission to restore', async () => {
    stage = await BackupDriver.start();
    await stage.put('key', 'data');
    await stage.killPods(0, 1, 2);
    const { loss } = await stage.verdict('RecreatedEmpty');
    const accept = async at =>
      (await stage.api('/accepted-losses', { at })).status;
    const { policy } = stage;
    stage.policy = name =>
      name.endsWith('restore') ? ({ result: 'DENY' } as any) : policy(name);
    expect(await accept(loss!.at)).toBe(403);
    stage.policy = policy;
    expect(await accept('yesterday')).toBe(400);
    expect(await accept('2020-01-01T00:00:00Z')).toBe(409);
    expect(await accept(loss!.at)).toBe(200);
    expect((await stage.verdict('Healthy')).loss).toBeUndefined();
  });

  it('counts and restores the backups of a cluster whose loss was accepted', async () => {
    stage = await BackupDriver.start();
    await stage.put('key', 'data');
    await stage.backUp();
    await stage.killPods(0, 1, 2);
    await stage.verdict('RecreatedEmpty');
    const now = new Date(stage.now()).toISOString();
    stage.annotate(ANNOTATION_ACCEPTED_LOSS, now);
    await stage.verdict('Healthy');
    const empty = (await find((await stage.backUp()).backupId))!;
    expect((await stage.list()).status.lastAt).toBe(empty.createdAt);
    await stage.repair({ repair: 'restore', backup: empty.id });
    await stage.pass(15_000, 500);
    expect((await stage.api('')).body.verdict.reason).toBe('Healthy');
  });
});
