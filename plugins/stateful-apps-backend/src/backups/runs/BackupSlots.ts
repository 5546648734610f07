import { BackupTrigger } from '@stateful-apps/backstage-plugin-common';
import {
  hasSlot,
  SNAPSHOT_SLOTS,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Clock } from '../../lib/clock';

const MAX_PER_CLUSTER = 3;
/** A backup without a response for this long no longer counts against other clusters. */
const SILENT_MS = 5_000;

/** Other backups never wait: a caller is waiting for them, or their data is at risk. */
const DEFERRABLE: readonly BackupTrigger[] = ['schedule', 'after-repair'];

interface Backup {
  cluster: string;
  startedAt: number;
  phase: 'requested' | 'waiting' | 'transferring' | 'exempt';
  resume?: () => void;
}

export interface BackupSlot {
  /** Call it once Consul has responded. Resolves when the snapshot may be read. */
  transfer(): Promise<void>;
}

/**
 * Limits the automatic backups of one backend replica. Requests load a cluster,
 * so each cluster has its own limit. Only transfers need memory, so clusters
 * share that limit, and a cluster that does not respond takes nothing of it.
 */
export class BackupSlots {
  readonly #backups = new Set<Backup>();

  constructor(private readonly clock: Clock) {}

  isFree(cluster: string, trigger: BackupTrigger): boolean {
    if (!DEFERRABLE.includes(trigger)) return true;
    const all = [...this.#backups];
    const own = all.filter(it => it.cluster === cluster);
    // Recent requests count, because Consul cuts off a response that waits too long.
    const recent = this.clock.elapsed() - SILENT_MS;
    const busy = all.filter(({ phase, startedAt }) =>
      phase === 'requested' ? startedAt > recent : phase !== 'exempt',
    );
    return (
      own.length < MAX_PER_CLUSTER &&
      hasSlot(
        cluster,
        busy.map(it => it.cluster),
      )
    );
  }

  /** Holds a slot until `signal` aborts. */
  take(
    cluster: string,
    trigger: BackupTrigger,
    signal: AbortSignal,
  ): BackupSlot {
    const backup: Backup = {
      cluster,
      startedAt: this.clock.elapsed(),
      phase: DEFERRABLE.includes(trigger) ? 'requested' : 'exempt',
    };
    if (!signal.aborted) this.#backups.add(backup);
    const release = () => {
      this.#backups.delete(backup);
      backup.resume?.();
      this.#admit();
    };
    signal.addEventListener('abort', release, { once: true });
    return {
      transfer: async () => {
        if (backup.phase === 'requested' && !signal.aborted) {
          await new Promise<void>(resolve => {
            backup.phase = 'waiting';
            backup.resume = resolve;
            this.#admit();
          });
        }
        signal.throwIfAborted();
      },
    };
  }

  #admit(): void {
    const all = [...this.#backups];
    const next = all.find(it => it.phase === 'waiting');
    const transfers = all.filter(it => it.phase === 'transferring');
    if (!next || transfers.length >= SNAPSHOT_SLOTS) return;
    next.phase = 'transferring';
    next.resume?.();
  }
}
