import { caveatsOfRun } from '@stateful-apps/backstage-plugin-common/internal';
import { createHash } from 'node:crypto';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { BackupDriver } from '../__testUtils__/BackupDriver';
import {
  identifiersOf,
  loadSnapshot,
  OWNED_ENTITY,
  readSnapshot,
} from './__testUtils__/snapshot';

jest.setTimeout(115_000);

describe.each([2, 3, 4, 5, 6, 7, 8])('a backend on format %d', format => {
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
    expect(run.plan).not.toHaveProperty('codes');
    expect(caveatsOfRun(run)[0]).toMatch(/^The restore replaced all data/);
    const { text } = await stage.ask(`${stage.set}-0`, '/v1/kv/app/kept?raw');
    expect(text).toBe('released');
  });
});
