import { BackupDriver } from '../../__testUtils__/BackupDriver';

it("offers a deleted app's backups to those who may download them", async () => {
  const stage = await BackupDriver.start();
  try {
    const { backupId } = await stage.backUp();
    const offered = async () =>
      (
        await stage.api('/backups?deleted=true', undefined, {
          app: 'consul-persistent',
        })
      ).body.items.map(it => it.id);
    expect(await offered()).toEqual([]);
    stage.world.store.delete('statefulsets', 'course', 'consul');
    await stage.until(async () => (await stage.api('')).status === 404);
    expect(await offered()).toContain(backupId);
    const [row] = await stage.knex('backups');
    for (let i = 0; i < 50; i++)
      await stage
        .knex('backups')
        .insert({ ...row, id: `${i}`, namespace: `preview-${i}` });
    const queries: string[] = [];
    stage.knex.on('query', ({ sql }) => queries.push(sql));
    expect(await offered()).toHaveLength(51);
    expect(queries.filter(it => it.includes('`backups`')).length).toBeLessThan(
      25,
    );
    stage.policy = name => ({
      result: name.endsWith('download') ? 'DENY' : 'ALLOW',
    });
    expect(await offered()).toEqual([]);
  } finally {
    await stage.stop();
  }
}, 120_000);
