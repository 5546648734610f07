import { mockServices } from '@backstage/backend-test-utils';
import { Knex } from 'knex';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { BACKUP_KEY } from '../../__testUtils__/startChain';
import { openDatabase } from '../../lib/database/openDatabase';
import { DatabaseRepairBackups } from '../../operations/backup/DatabaseRepairBackups';
import { ReleasedDriver, Strategy } from './ReleasedDriver';

const MIGRATIONS = join(__dirname, '../../../migrations');

/** A repair as the released code ran it. `__fixtures__/README.md` describes the format. */
export class Recording {
  readonly #strategy: Strategy;
  #lines;

  constructor(strategy: Strategy) {
    this.#strategy = strategy;
    const file = join(__dirname, `../__fixtures__/${strategy}.jsonl`);
    const lines = readFileSync(file, 'utf8').trim().split('\n');
    this.#lines = lines.map(line => JSON.parse(line));
  }

  get header() {
    return this.#lines[0];
  }

  /** What the released API answered for a path after the repair. */
  answer(path: string) {
    return this.#lines.find(line => line.path === path).body;
  }

  /** The time of a checkpoint, in milliseconds since the epoch. */
  timeOf(checkpoint: string): number {
    return Date.parse(this.#upTo(checkpoint).at(-1).at);
  }

  /**
   * Replaces recorded identifiers with those of today's practice cluster, which
   * draws other ones whenever its use of random numbers changes.
   */
  adopt({ kubernetes, consul, survivor }): void {
    const recorded = this.header.identifiers;
    const old = { ...recorded.kubernetes, ...recorded.consul };
    // A rebuild restores the recorded snapshot, which has the recorded node IDs.
    const keepsData = this.#strategy === 'restart';
    const now = { ...kubernetes, ...(keepsData && consul) };
    const pairs = new Map(Object.keys(now).map(key => [old[key], now[key]]));
    const pattern = new RegExp([...pairs.keys()].join('|'), 'g');
    this.#lines = JSON.parse(
      JSON.stringify(this.#lines).replace(pattern, found => pairs.get(found)),
    );
    if (!keepsData) return;
    const { row } = this.#lines.find(line => line.insert === 'repairs');
    const plan = JSON.parse(row.plan);
    Object.assign(plan.survivors[0], survivor);
    row.plan = JSON.stringify(plan);
  }

  /** Creates the released schema and the rows of a checkpoint in an empty database. */
  async load(knex: Knex, checkpoint: string): Promise<void> {
    for (const name of this.header.migrations) {
      await knex.migrate.up({ directory: MIGRATIONS, name });
    }
    for (const line of this.#upTo(checkpoint)) {
      const row = { ...line.row };
      if (row.bytes) row.bytes = Buffer.from(row.bytes, 'base64');
      // PostgreSQL's sequence has to issue the IDs; it issues the same ones.
      if (line.insert === 'timeline_entries') delete row.id;
      if (line.insert) await knex(line.insert).insert(row);
      if (line.update) await knex(line.update).where(line.key).update(row);
      if (line.delete) await knex(line.delete).where(line.key).delete();
    }
  }

  /** Repeats what the released code did to the cluster before a checkpoint. */
  async replay(stage: ReleasedDriver, knex: Knex, checkpoint: string) {
    await stage.startBackend();
    for (const line of this.#upTo(checkpoint).filter(it => it.call)) {
      await stage.pass(Date.parse(line.at) - stage.now());
      let failure;
      // A pod or a leader may come a little later than in the recording.
      await stage
        .until(async () => {
          failure = await stage.during(this.#call(stage, knex, line)).then(
            () => undefined,
            error => error,
          );
          return !failure;
        }, 60_000)
        .catch(() => Promise.reject(failure));
    }
    await stage.pass(this.timeOf(checkpoint) - stage.now());
  }

  async #call(stage: ReleasedDriver, knex: Knex, line): Promise<void> {
    const { gateway, world } = stage;
    const { call, what } = line;
    const name = line.target.pod ?? line.target.name;
    const uid = world.store.get('pods', 'course', name)?.metadata.uid;
    const target = line.target.pod
      ? { ...line.target, podUid: uid, containerId: undefined }
      : line.target;
    if (call === 'load') {
      await gateway.load(target, what, await this.#file(knex, line.sha256));
    } else if (call === 'deleteObject') {
      await gateway.deleteObject(target, { ...what, uid, signal: undefined });
    } else if (what.command === 'restart-server') {
      // The command ends with its container, so its exit code says nothing.
      await gateway.run(target, what);
    } else {
      const { exitCode, stderr } = await gateway[call](target, what);
      if (exitCode) throw new Error(`${what.command} failed: ${stderr}`);
    }
  }

  async #file(knex: Knex, sha256: string) {
    await openDatabase(mockServices.database({ knex, migrations: {} }));
    const backups = new DatabaseRepairBackups({ knex, key: BACKUP_KEY });
    const { name } = await knex('repair_backups').where({ sha256 }).first();
    return backups.read(this.header.id, name);
  }

  #upTo(checkpoint: string) {
    const end = this.#lines.findIndex(line => line.checkpoint === checkpoint);
    if (end < 0) throw new Error(`There is no checkpoint "${checkpoint}".`);
    return this.#lines.slice(0, end + 1);
  }
}
