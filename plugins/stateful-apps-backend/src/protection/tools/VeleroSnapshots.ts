import { LoggerService } from '@backstage/backend-plugin-api';
import {
  VeleroBackupFacts,
  VeleroRecordFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Knex } from 'knex';
import { Clock, isoTime } from '../../lib/clock';
import { OutageLog } from '../../lib/database/OutageLog';
import { chunkRows } from '../../lib/database/queries';

const TABLE = 'velero_snapshots';

interface Row {
  backup_uid: string;
  claim_uid: string;
  namespace: string;
  claim: string;
  class_name: string | null;
  expires_at: string;
}

export type SeenSnapshot = Pick<VeleroRecordFacts, 'uid' | 'claim' | 'result'>;

/** The record of a ready VolumeSnapshot. Its `uid` starts with its Backup's. */
export function seenSnapshot(
  backupKey: string,
  claim: SeenSnapshot['claim'],
  className: string | undefined,
): SeenSnapshot {
  return {
    uid: `${backupKey} ${claim.uid}`,
    claim,
    result: { backupKey, method: 'snapshot', outcome: 'copied', className },
  };
}

/** Velero deletes its VolumeSnapshots when their Backup ends, and keeps nothing that names their PVCs. This table does. */
export class VeleroSnapshots {
  readonly #outage: OutageLog;

  constructor(
    private readonly options: {
      knex: Knex;
      clock: Clock;
      logger: LoggerService;
    },
  ) {
    this.#outage = new OutageLog("Velero's snapshots", options.logger);
  }

  save(
    { claim, result }: SeenSnapshot,
    backup: VeleroBackupFacts,
  ): Promise<void> {
    return this.#attempt(async () => {
      await this.options
        .knex<Row>(TABLE)
        .insert({
          backup_uid: backup.uid,
          claim_uid: claim.uid,
          namespace: claim.namespace,
          claim: claim.name,
          class_name: result.className ?? null,
          expires_at: backup.expiresAt ?? backup.startedAt,
        })
        .onConflict(['backup_uid', 'claim_uid'])
        .ignore();
    });
  }

  /** Resolves to `undefined` if the database cannot be read. */
  load(backupUids: string[]): Promise<SeenSnapshot[] | undefined> {
    return this.#attempt(async () => {
      const rows: Row[][] = [];
      for (const uids of chunkRows(backupUids))
        rows.push(
          await this.options.knex<Row>(TABLE).whereIn('backup_uid', uids),
        );
      return rows
        .flat()
        .map(it =>
          seenSnapshot(
            it.backup_uid,
            { uid: it.claim_uid, namespace: it.namespace, name: it.claim },
            it.class_name ?? undefined,
          ),
        );
    });
  }

  /** A row lasts as long as its Backup, whatever the retention of the history is. */
  async prune(): Promise<void> {
    const { knex, clock } = this.options;
    await knex(TABLE).where('expires_at', '<', isoTime(clock)).delete();
  }

  async #attempt<T>(run: () => Promise<T>): Promise<T | undefined> {
    try {
      const result = await run();
      this.#outage.succeeded();
      return result;
    } catch (error) {
      this.#outage.failed(error);
      return undefined;
    }
  }
}
