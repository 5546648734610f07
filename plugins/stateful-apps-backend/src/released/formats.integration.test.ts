import { createHash } from 'node:crypto';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { mockServices } from '@backstage/backend-test-utils';
import {
  loadFixture,
  withSnapshots,
} from '@stateful-apps/backstage-plugin-common/testUtils';
import { BackupDriver } from '../__testUtils__/BackupDriver';
import { openDatabase } from '../lib/database/openDatabase';
import { emptyDatabases } from './__testUtils__/emptyDatabases';
import {
  identifiersOf,
  loadSnapshot,
  OWNED_ENTITY,
  readSnapshot,
  seeSnapshots,
} from './__testUtils__/snapshot';

const databases = emptyDatabases();

jest.setTimeout(115_000);

const FORMATS = [
  { format: 2, tables: 16 },
  { format: 3, tables: 19 },
  { format: 4, tables: 20 },
];

it.each(
  databases
    .eachSupportedId()
    .flatMap(([id]) => FORMATS.map(it => ({ id, ...it }))),
)(
  'keeps every value of a format $format database through the later migrations, in $id',
  async ({ id, format, tables }) => {
    const knex = await databases.init(id);
    const recording = readSnapshot(format);
    await loadSnapshot(knex, recording);
    const dump = () =>
      Promise.all(
        Object.entries(recording.tables)
          .filter(([, rows]) => rows.length > 0)
          .map(([table, [row]]) =>
            knex(table).select(Object.keys(row)).orderBy(Object.keys(row)),
          ),
      );
    const before = await dump();
    expect(before).toHaveLength(tables);
    await openDatabase(mockServices.database({ knex, migrations: {} }));
    expect(await dump()).toEqual(before);
  },
);

it.each(databases.eachSupportedId())(
  'gives the VolumeSnapshots of a format 4 database only to their recorded owner, in %s',
  async id => {
    const knex = await databases.init(id);
    await loadSnapshot(knex, readSnapshot(4));
    await openDatabase(mockServices.database({ knex, migrations: {} }));
    const app = withSnapshots(loadFixture('web-two-identities'));
    const recreated = {
      ...app,
      statefulSet: { ...app.statefulSet, uid: 'second' },
    };
    expect(await seeSnapshots(knex, recreated, ['group:default/lab'])).toEqual(
      [],
    );
    expect(await seeSnapshots(knex, recreated, ['group:default/shop'])).toEqual(
      app.snapshots.items.map(it => it.uid),
    );
  },
);

describe.each(FORMATS)('a backend on format $format', ({ format }) => {
  let stage;
  let recording;
  let restart;

  beforeAll(async () => {
    stage = await BackupDriver.start({
      data: 'claim',
      entities: [OWNED_ENTITY],
      async seed(driver) {
        recording = readSnapshot(format, identifiersOf(driver));
        await loadSnapshot(driver.knex, recording);
        for (const [path, bytes] of Object.entries(recording.store)) {
          const file = join(driver.directory, path);
          await mkdir(dirname(file), { recursive: true });
          await writeFile(file, bytes, 'base64');
        }
        driver.world.clock.advance(Date.parse(recording.at) - driver.now());
      },
    });
    restart = await stage.until(async () => {
      const { body } = await stage.api(`/repairs/${recording.runningId}`);
      return body.endedAt && body;
    });
  });
  afterAll(() => stage.stop());

  it('finishes the interrupted restart, or stops it before its first step', () => {
    const { state, why, steps } = restart;
    const hasStarted = steps.some(({ startedAt }) => startedAt);
    // `why` comes along to explain a failure.
    expect({ state, why }).toEqual({
      state: hasStarted ? 'done' : 'stopped',
      why,
    });
  });

  it.each([
    ['/history', 'items'],
    ['/timeline', 'items'],
    ['/repairs', 'repairs'],
    ['/backups', 'items'],
  ])('still lists what %s listed', async (path, field) => {
    // Today's server has not changed its node ID, and the history follows it.
    const before = recording.answers[path][field].map(
      ({ nodeId: _, ...item }) => item,
    );
    expect(before.length).toBeGreaterThan(0);
    const { body } = await stage.api(path);
    expect(body[field].slice(-before.length)).toMatchObject(before);
  });

  it('decrypts a scheduled backup and a repair backup', async () => {
    for (const [path, sha256] of Object.entries(recording.downloads)) {
      const { body } = await stage.api(path);
      expect(createHash('sha256').update(body).digest('hex')).toBe(sha256);
    }
  });

  it('compares and restores a backup', async () => {
    const { backupId } = recording;
    const diff = await stage.api(`/backups/${backupId}/diff`);
    expect(JSON.stringify(diff.body)).toContain('app/kept');
    const run = await stage.repair({ repair: 'restore', backup: backupId });
    expect(run.state).toBe('done');
    const { text } = await stage.ask(`${stage.set}-0`, '/v1/kv/app/kept?raw');
    expect(text).toBe('released');
  });
});
