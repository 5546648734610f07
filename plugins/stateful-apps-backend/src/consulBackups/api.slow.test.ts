import { createHash, randomBytes } from 'node:crypto';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { BackupDriver } from '../__testUtils__/BackupDriver';
import { expectDescribed } from '../__testUtils__/openApi';

jest.setTimeout(100_000);

const BACKUPS = '/apps/{cluster}/{namespace}/{name}/backups';

describe('the backups API', () => {
  let stage: BackupDriver;

  beforeAll(async () => {
    stage = await BackupDriver.start({ backups: { maxSnapshotMiB: 1 } });
  });
  afterEach(() => {
    stage.onSnapshot = undefined;
  });
  afterAll(() => stage.stop());

  const ids = async () => (await stage.list()).items.map(({ id }) => id);
  const refusal = (status, text) => ({
    status,
    headers: {},
    body: Buffer.from(text),
  });
  async function storedFile(id) {
    const files = await readdir(stage.directory, { recursive: true });
    const file = files.find(it => it.includes(id) && it.endsWith('.age'));
    return join(stage.directory, file!);
  }

  it('takes, lists and downloads a backup', async () => {
    expect((await stage.list()).status).toEqual({ state: 'none' });
    await stage.put('greeting', 'hello');
    const started = await stage.api('/backups', {});
    expectDescribed(`POST ${BACKUPS}`, started.status, started.body);
    expect(started.body).toMatchObject({ state: 'running', trigger: 'manual' });
    const run = await stage.until(async () => {
      const { body } = await stage.api(`/backups/runs/${started.body.id}`);
      return body.state !== 'running' && body;
    });
    expect(run.error).toBeUndefined();
    expectDescribed(`${BACKUPS}/runs/{runId}`, 200, run);

    const view = await stage.list();
    expectDescribed(BACKUPS, 200, view);
    const [backup] = view.items;
    expect(backup).toMatchObject({
      id: run.backupId,
      createdBy: 'user:default/mock',
      counts: { keys: 1 },
      consul: {
        version: expect.stringMatching(/^1\./),
        edition: 'community',
        datacenter: 'dc1',
        acl: false,
      },
    });
    expect(backup.consul.nodeIds).toHaveLength(3);
    expect(backup.afterLossAt).toBeUndefined();
    expect(view.denied).toEqual({});

    const status = { state: 'ok', lastAt: backup.createdAt };
    expect(view.status).toEqual(status);
    const app = await stage.until(async () => {
      const { body } = await stage.api('');
      return body.backup?.state === 'ok' && body;
    });
    expectDescribed('/apps/{cluster}/{namespace}/{name}', 200, app);
    const fleet = await (await fetch(`${stage.backends[0].url}/apps`)).json();
    expectDescribed('/apps', 200, fleet);
    const row = fleet.items.find(it => it.id === 'practice/course/consul');
    expect(row.backup).toEqual(status);

    const { body } = await stage.api(`/backups/${backup.id}/download`);
    const sha256 = createHash('sha256').update(body).digest('hex');
    expect(sha256).toBe(backup.snapshot.sha256);
  });

  it('compares a backup with the live keys', async () => {
    await stage.put('a/changed', 'old');
    const { backupId } = await stage.backUp();
    await stage.put('a/changed', 'new');
    await stage.put('a/later', 'x');
    const before = await ids();
    const { body } = await stage.api(`/backups/${backupId}/diff?prefix=a/`);
    expectDescribed(`${BACKUPS}/{id}/diff`, 200, body);
    expect(body.items).toEqual([
      { key: 'a/changed', change: 'changed' },
      { key: 'a/later', change: 'removed' },
    ]);
    const values = await stage.api(`/backups/${backupId}/diff?values=true`);
    expectDescribed(`${BACKUPS}/{id}/diff`, 200, values.body);
    expect(values.body.items[0].values).toMatchObject({
      backup: btoa('old'),
      live: btoa('new'),
    });
    expect(await ids()).toEqual(before);
  });

  it('accepts an uploaded snapshot, and explains what it refuses', async () => {
    const { backupId } = await stage.backUp();
    const { body: file } = await stage.api(`/backups/${backupId}/download`);
    const { status, body } = await stage.api('/backups/upload', file);
    expectDescribed(`POST ${BACKUPS}/upload`, status, body);
    expect(body.trigger).toBe('upload');
    const before = await ids();
    expect(before).toContain(body.id);
    expect(body.createdAt <= body.uploadedAt).toBe(true);

    for (const [bytes, code, message] of [
      [Buffer.alloc(0), 400, /empty/],
      [Buffer.alloc(900_000, 'x'), 400, /gzip/],
      [file.subarray(0, -20), 400, /cut|truncated|incomplete|ends/],
      [Buffer.alloc(3 * 2 ** 20), 413, /maxSnapshotMiB/],
    ] as const) {
      const refused = await stage.api('/backups/upload', bytes);
      expect(refused.body.error.message).toMatch(message);
      expect(refused.status).toBe(code);
    }
    const headers = { 'Content-Type': 'multipart/form-data; boundary=x' };
    const form = await stage.api('/backups/upload', file, { headers });
    expect(form.body.error.message).toContain('--data-binary');
    expect(await ids()).toEqual(before);
  });

  it('never lists a snapshot that ends early', async () => {
    const before = await ids();
    stage.onSnapshot = answer => ({
      ...answer,
      body: answer.body.subarray(0, -30),
    });
    const run = await stage.backUp();
    expect(run).toMatchObject({ state: 'failed', error: expect.any(String) });
    const view = await stage.list();
    expect(view.items.map(({ id }) => id)).toEqual(before);
    expect(view.status.state).toBe('failed');
    expect(view.runs[0]).toEqual(run);
  });

  it('retries during a Raft configuration change', async () => {
    let refusals = 4;
    stage.onSnapshot = answer =>
      refusals-- > 0
        ? refusal(
            500,
            'Raft error when taking snapshot: cannot take snapshot now, wait until the configuration entry at 9 has been applied (have applied 8)',
          )
        : answer;
    expect((await stage.backUp()).state).toBe('succeeded');
    expect((await stage.list()).status.state).toBe('ok');
  });

  it.each([
    [
      500,
      'failed to create snapshot file: open /tmp/snapshot1: read-only file system',
      /read-only file system.*temp directory.*TMPDIR/,
    ],
    [
      500,
      'wait until the configuration entry at 9',
      /change of the Raft peers/,
    ],
    [403, 'Permission denied', /Set snapshotToken of course\/consul/],
    [500, 'No cluster leader', /requires a leader/],
  ])('explains the refusal %s %s', async (status, text, message) => {
    stage.onSnapshot = () => refusal(status, text);
    expect((await stage.backUp()).error).toMatch(message);
  });

  it('limits concurrent manual backups', async () => {
    let release = () => {};
    const held = new Promise<void>(resolve => {
      release = resolve;
    });
    stage.onSnapshot = answer => held.then(() => answer);
    const statuses: number[] = [];
    for (let i = 0; i < 4; i++) {
      statuses.push((await stage.api('/backups', {})).status);
    }
    release();
    expect(statuses).toEqual([202, 202, 202, 429]);
    await stage.until(async () =>
      (await stage.list()).runs.every(({ state }) => state !== 'running'),
    );
  });

  it('dates a delayed backup before the writes that it lacks', async () => {
    const before = await stage.backUp();
    let release;
    stage.onSnapshot = answer =>
      new Promise(resolve => {
        release = () => resolve(answer);
      });
    const { body: delayed } = await stage.api('/backups', {});
    await stage.until(() => release);
    stage.onSnapshot = undefined;
    for (let i = 0; i < 10; i++) await stage.put(`later-${i}`, 'value');
    const writtenAt = stage.now();
    const newer = await stage.backUp();
    release();
    const backupId = await stage.until(
      async () =>
        (await stage.api(`/backups/runs/${delayed.id}`)).body.backupId,
    );

    const { items } = await stage.list();
    expect(items.slice(0, 3).map(({ id }) => id)).toEqual([
      newer.backupId,
      backupId,
      before.backupId,
    ]);
    expect(items[1].counts!.keys).toBe(items[2].counts!.keys);
    expect(Date.parse(items[1].createdAt)).toBeLessThan(writtenAt);
    // The later keys are not missing from it.
    expect(items[1].beforeDrop).toBeUndefined();
    expect(items[1].afterLossAt).toBeUndefined();
  });

  it('does not complete the download of a damaged file', async () => {
    // Random values do not compress, so the file has several age chunks.
    await stage.put('large', randomBytes(300_000).toString('base64'));
    const { backupId } = await stage.backUp();
    const file = await storedFile(backupId);
    const bytes = await readFile(file);
    bytes[bytes.length - 1] ^= 1;
    await writeFile(file, bytes);
    await expect(stage.api(`/backups/${backupId}/download`)).rejects.toThrow();
    const event = await stage.until(() =>
      stage.audited.find(
        it => it.actionType === 'download' && it.backup === backupId,
      ),
    );
    expect(event).toMatchObject({
      severityLevel: 'high',
      error: expect.any(String),
    });
  });

  it('rehearses a backup', async () => {
    const { backupId } = await stage.backUp();
    const { status, body } = await stage.api(
      `/backups/${backupId}/rehearsals`,
      {},
    );
    expectDescribed(`POST ${BACKUPS}/{id}/rehearsals`, status, body);
    const view = await stage.until(async () => {
      const listed = await stage.list();
      return listed.items[0].rehearsal?.state !== 'running' && listed;
    });
    expectDescribed(BACKUPS, 200, view);
    expect(view.items[0].rehearsal?.error).toBeUndefined();
    expect(view.items[0].rehearsal?.state).toBe('passed');
  });

  it.each([
    ['/backups/nope/download', 404],
    ['/backups/a%20b/diff', 400],
    ['/backups/nope/diff?values=maybe', 400],
    ['/backups/runs/1', 400],
    ['/backups/runs/00000000-0000-4000-8000-000000000000', 404],
  ])('answers %s with %s', async (path, status) => {
    expect((await stage.api(path)).status).toBe(status);
  });

  it('says why another kind of app has no backups', async () => {
    const { body } = await stage.api('/backups', undefined, { app: 'web' });
    expectDescribed(BACKUPS, 200, body);
    expect(body.disabled).toBe('Only Consul servers can be backed up.');
    expect((await stage.api('/backups', {}, { app: 'web' })).status).toBe(403);
    expect((await stage.api('/backups', {}, { app: 'gone' })).status).toBe(404);
  });

  it('answers 503 once the database is gone', async () => {
    await stage.knex.destroy();
    const { status, body } = await stage.api('/backups');
    expect(status).toBe(503);
    expect(body.error.message).toContain("Backstage's database");
  });
});
