import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import * as fc from 'fast-check';
import { gzipSync } from 'node:zlib';
import { approvedRun } from '../../__testUtils__/approvedRun';
import { consulData, consulSnapshot } from '../../__testUtils__/archives';
import { ManualClock } from '../../__testUtils__/ManualClock';
import { openDatabase } from '../../lib/database/openDatabase';
import { DatabaseRepairJournal } from '../journal/DatabaseRepairJournal';
import { RepairTraces } from '../RepairTraces';
import { checkArchive } from './archive';
import { DatabaseRepairBackups } from './DatabaseRepairBackups';

const KEY = 'a key that only the configuration has';
const NAME = 'consul-0-data.tar.gz';

async function* chunkRows(...parts: Array<Uint8Array | string>) {
  for (const part of parts) yield Buffer.from(part);
}

async function bytesOf(
  bytes: AsyncIterable<Uint8Array> | undefined,
): Promise<Buffer> {
  const parts: Uint8Array[] = [];
  for await (const part of bytes ?? []) parts.push(part);
  return Buffer.concat(parts);
}

const databases = TestDatabases.create({ disableDocker: true });

jest.setTimeout(60_000);

describe.each(databases.eachSupportedId())('backups in %p', id => {
  async function create({ key = KEY, maxBytes }: any = {}) {
    const knex = await databases.init(id);
    const database = mockServices.database({
      knex,
      migrations: { skip: false },
    });
    const journal = new DatabaseRepairJournal(await openDatabase(database));
    const clock = new ManualClock();
    const begin = async () => {
      const run = approvedRun(quorumLostInputs(), {
        setUid: `${Math.random()}`,
      });
      await journal.add(run);
      const seen = (await journal.open()).find(it => it.id === run.id)!;
      return (await journal.take(seen, 'one'))!;
    };
    return {
      knex,
      journal,
      clock,
      begin,
      hold: await begin(),
      backups: new DatabaseRepairBackups({ knex, key, clock, maxBytes }),
    };
  }

  it('returns what was saved, and stores no plaintext', async () => {
    const { knex, backups, hold } = await create();
    const secret = 'a planted secret '.repeat(50_000);
    const saved = await backups.save(
      hold,
      NAME,
      chunkRows(secret, 'x', secret),
    );
    expect(await backups.list(hold.id)).toEqual([saved]);
    expect(saved.bytes).toBe(2 * secret.length + 1);
    const read = await bytesOf(await backups.read(hold.id, NAME));
    expect(read.toString()).toBe(`${secret}x${secret}`);
    const chunks = await knex('repair_backup_chunks');
    expect(chunks.length).toBeGreaterThan(2);
    for (const { bytes } of chunks)
      expect(bytes.includes('planted')).toBe(false);
    expect(await backups.read(hold.id, 'another')).toBeUndefined();
  });

  it("reports an app's backup once it is complete", async () => {
    const { knex, backups, hold, journal } = await create();
    const logger = mockServices.logger.mock();
    const { ref } = (await journal.open()).find(
      ({ id: it }) => it === hold.id,
    )!;
    const read = async () => {
      const clock = new ManualClock();
      const traces = new RepairTraces({ knex, clock, logger });
      expect(traces.of(ref)).toEqual({});
      while (!traces.of(ref).savedAt) await new Promise(setImmediate);
      return traces.of(ref);
    };
    expect(await read()).toEqual({ savedAt: 'never' });
    const broken = (async function* breakOff() {
      yield Buffer.from('half');
      throw new Error('It broke off.');
    })();
    await expect(backups.save(hold, NAME, broken)).rejects.toThrow();
    expect(await read()).toEqual({ savedAt: 'never' });
    await backups.save(hold, NAME, chunkRows('whole'));
    const savedAt = expect.stringMatching(/^\d{4}-.*Z$/);
    expect(await read()).toEqual({ savedAt });

    // Excluded servers count only after the repair has ended, and only past the
    // point of no return.
    const { plan } = (await journal.find(ref, hold.id))!;
    const point = plan.steps.findIndex(it => it.isPointOfNoReturn);
    const at = plan.madeAt;
    await journal.writeStep(hold, point, { startedAt: at, notes: [] });
    expect(await read()).toEqual({ savedAt });
    await journal.end(hold, { state: 'done', why: 'Done.', endedAt: at });
    expect(plan.leftOut).toHaveLength(2);
    expect(await read()).toEqual({ savedAt, leftOut: plan.leftOut });
    expect(logger.warn).not.toHaveBeenCalled();
  });

  it('keeps only the last copy of a repeated step', async () => {
    const { knex, backups, hold, clock } = await create();
    await backups.save(hold, NAME, chunkRows('old'));
    await clock.advance(1_000);
    const last = await backups.save(hold, NAME, chunkRows('new'));
    expect(await backups.list(hold.id)).toEqual([last]);
    const read = await bytesOf(await backups.read(hold.id, NAME));
    expect(read.toString()).toBe('new');
    expect(await knex('repair_backup_chunks')).toHaveLength(1);
  });

  it('detects a changed bit, and reordered, truncated or moved chunks', async () => {
    const { knex, backups, hold, begin } = await create();
    const content = Buffer.alloc(700_000, 'abc');
    const refused = async (name = NAME, repairId = hold.id) => {
      const read = await backups.read(repairId, name);
      await expect(bytesOf(read)).rejects.toThrow(/is not as it was saved/);
    };
    const chunk = (number: number) =>
      knex('repair_backup_chunks').where({ number });
    const save = async () => {
      await knex('repair_backup_chunks').delete();
      await knex('repair_backups').delete();
      await backups.save(hold, NAME, chunkRows(content));
      const [first, second, last] = await knex('repair_backup_chunks').orderBy(
        'number',
      );
      return { first: first.bytes, second: second.bytes, last: last.bytes };
    };
    const { first } = await save();
    const changed = Buffer.from(first);
    changed[1000] ^= 1;
    await chunk(0).update({ bytes: changed });
    await refused();

    const { first: one, second: two } = await save();
    await chunk(0).update({ bytes: two });
    await chunk(1).update({ bytes: one });
    await refused();

    await save();
    await knex('repair_backups').update({ chunks: 2 });
    await refused();

    await save();
    await chunk(1).delete();
    await refused();

    await save();
    await knex('repair_backups').update({ name: 'consul-1-data.tar.gz' });
    await refused('consul-1-data.tar.gz');

    await save();
    const other = await begin();
    await knex('repair_backups').update({ repair_id: other.id });
    await refused(NAME, other.id);
  });

  it('keeps nothing of a broken stream, an oversized file or a holder that lost the lock', async () => {
    const { knex, backups, hold, journal } = await create({
      maxBytes: 1024 ** 2,
    });
    const broken = async function* broken() {
      yield Buffer.alloc(10);
      throw new Error('The connection broke off.');
    };
    await expect(backups.save(hold, NAME, broken())).rejects.toThrow(/broke/);
    const large = chunkRows(Buffer.alloc(1024 ** 2), 'x');
    await expect(backups.save(hold, NAME, large)).rejects.toThrow(
      /exceeds 1 MiB.*maxBackupMiB.*manually/,
    );
    const [seen] = await journal.open();
    await journal.take(seen, 'two');
    await expect(
      backups.save(hold, NAME, chunkRows('x')),
    ).rejects.toMatchObject({
      name: 'LockLostError',
    });
    expect(await backups.list(hold.id)).toEqual([]);
    expect(await backups.read(hold.id, NAME)).toBeUndefined();
    expect(await knex('repair_backups')).toEqual([]);
    expect(await knex('repair_backup_chunks')).toEqual([]);
  });

  it('deletes copies after a week, including incomplete ones', async () => {
    const { knex, backups, hold, clock, journal } = await create();
    await backups.save(hold, NAME, chunkRows('x'));
    const endedAt = new Date(clock.now()).toISOString();
    await journal.end(hold, { state: 'done', why: 'Done.', endedAt });
    await clock.advance(6 * 24 * 3_600_000);
    await backups.prune();
    expect(await backups.list(hold.id)).toHaveLength(1);
    await clock.advance(25 * 3_600_000);
    await backups.prune();
    expect(await knex('repair_backups')).toEqual([]);
    expect(await knex('repair_backup_chunks')).toEqual([]);
  });
});

describe('a saved archive', () => {
  const nodeId = 'bf6f273b-d69b-895d-c96f-ec0f7e4a9369';
  const check = async (
    archive: Uint8Array | Promise<Uint8Array>,
    expected: any,
  ) => checkArchive(chunkRows(await archive), expected);

  it('is accepted if it is valid', async () => {
    const data = check(consulData(nodeId), { data: { nodeId } });
    await expect(data).resolves.toBeUndefined();
    const snapshot = check(consulSnapshot(), 'snapshot');
    await expect(snapshot).resolves.toBeUndefined();
  });

  it('is read to its end past a preallocated Raft log', async () => {
    const room = '\0'.repeat(5 * 1024 ** 2 + 1);
    const archive = consulData(nodeId, { 'raft/wal/1.wal': room });
    const data = check(archive, { data: { nodeId } });
    await expect(data).resolves.toBeUndefined();
    const other = check(archive, { data: { nodeId: 'other' } });
    await expect(other).rejects.toThrow(/another/);
  });

  it.each<
    [string, Uint8Array | Promise<Uint8Array>, object | 'snapshot', RegExp]
  >([
    ['of another server', consulData('other'), { data: { nodeId } }, /another/],
    [
      'without peers.info',
      consulData(nodeId, { 'raft/peers.info': undefined }),
      { data: { nodeId } },
      /peers\.info/,
    ],
    ['that is none', gzipSync('x'.repeat(2000)), 'snapshot', /Invalid tar/],
    ['of nothing', gzipSync(''), 'snapshot', /meta\.json/],
    [
      'whose sums are wrong',
      consulSnapshot({ 'state.bin': 'y' }),
      'snapshot',
      /state\.bin/,
    ],
  ])('is refused: one %s', async (_, archive, expected, message) => {
    await expect(check(archive, expected)).rejects.toThrow(message);
  });

  it('is refused wherever it is cut', async () => {
    const archive = await consulSnapshot();
    await fc.assert(
      fc.property(fc.nat(archive.length - 1), async end => {
        await expect(
          check(archive.subarray(0, end), 'snapshot'),
        ).rejects.toThrow();
      }),
      { numRuns: 50 },
    );
  });
});
