import { LoggerService } from '@backstage/backend-plugin-api';
import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  Lineage,
} from '@stateful-apps/backstage-plugin-common/internal';
import { nextLineage } from '@stateful-apps/engine/status';
import { Knex } from 'knex';
import { CommitGroup } from '../lib/database/CommitGroup';
import { OutageLog } from '../lib/database/OutageLog';
import { appColumns } from '../lib/database/queries';
import { Prunable } from './retention';

interface LineageRow extends AppRef {
  seen_at: string;
  lineage: string;
}

interface Entry {
  ref: AppRef;
  lineage: Lineage;
  /** Milliseconds since the epoch; 0 after a failed save. */
  savedAt: number;
}

const TABLE = 'lineages';
const DAY_MS = 24 * 3_600_000;
/** The PVCs of a deleted app can be used again long after its history expired. */
const KEEP_MS = 365 * DAY_MS;

/**
 * The lineages of all Consul apps of all clusters, including deleted apps. They
 * are held in memory, because a merge shows only by comparing them.
 */
export class Lineages implements Prunable {
  readonly #knex: Knex;
  readonly #outage: OutageLog;
  readonly #writes: CommitGroup<LineageRow, void>;
  readonly #byApp = new Map<string, Entry>();
  readonly #byNodeId = new Map<string, Entry>();

  private constructor(knex: Knex, logger: LoggerService) {
    this.#knex = knex;
    this.#outage = new OutageLog('Cluster lineages', logger);
    this.#writes = new CommitGroup(knex, saveAll);
  }

  /** Loads before the first assessment, so that no known merge reads as healthy. */
  static async load(options: {
    knex: Knex;
    logger: LoggerService;
  }): Promise<Lineages> {
    const { knex, logger } = options;
    const lineages = new Lineages(knex, logger);
    for (const row of await knex<LineageRow>(TABLE).orderBy('seen_at')) {
      const ref = appColumns(row);
      try {
        const lineage = JSON.parse(row.lineage);
        lineages.#put({ ref, lineage, savedAt: Date.parse(row.seen_at) });
      } catch {
        logger.warn(
          `The stored lineage of ${stringifyAppRef(ref)} is damaged. It is recorded again from now on.`,
        );
      }
    }
    return lineages;
  }

  of(ref: AppRef): Lineage | undefined {
    return this.#byApp.get(stringifyAppRef(ref))?.lineage;
  }

  /** Records an observation that includes the app's history, and returns the lineage. */
  observe(inputs: AppInputs): Lineage | undefined {
    const { ref, now } = inputs;
    const before = this.#byApp.get(stringifyAppRef(ref));
    const lineage = nextLineage(before?.lineage, inputs, nodeId =>
      this.#byNodeId.get(nodeId),
    );
    const savedAt = Date.parse(now);
    const isSaved =
      lineage === before?.lineage && savedAt - (before?.savedAt ?? 0) < DAY_MS;
    if (!lineage || isSaved) return lineage;
    const entry = { ref, lineage, savedAt };
    this.#put(entry);
    this.#writes
      .write({
        ...appColumns(ref),
        seen_at: now,
        lineage: JSON.stringify(lineage),
      })
      .then(
        () => this.#outage.succeeded(),
        error => {
          entry.savedAt = 0;
          this.#outage.failed(error);
        },
      );
    return lineage;
  }

  async prune(before: string): Promise<void> {
    const limit = new Date(Date.parse(before) - KEEP_MS).toISOString();
    await this.#knex(TABLE).where('seen_at', '<', limit).delete();
  }

  #put(entry: Entry): void {
    const key = stringifyAppRef(entry.ref);
    const before = this.#byApp.get(key);
    for (const { nodeId } of before?.lineage.servers ?? []) {
      if (this.#byNodeId.get(nodeId) === before) this.#byNodeId.delete(nodeId);
    }
    for (const { nodeId } of entry.lineage.servers) {
      this.#byNodeId.set(nodeId, entry);
    }
    this.#byApp.set(key, entry);
  }
}

async function saveAll(
  tx: Knex.Transaction,
  rows: readonly LineageRow[],
): Promise<void[]> {
  // One statement each: PostgreSQL refuses to update a row twice in one.
  for (const row of rows) {
    await tx<LineageRow>(TABLE)
      .insert(row)
      .onConflict(['cluster', 'namespace', 'name'])
      .merge(['seen_at', 'lineage']);
  }
  return rows.map(() => undefined);
}
