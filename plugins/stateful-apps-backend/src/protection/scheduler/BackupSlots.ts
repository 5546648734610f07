import { BackupTrigger } from '@stateful-apps/backstage-plugin-common';
import { hasSlot, SNAPSHOT_SLOTS } from '@stateful-apps/engine/backups';
import { Clock } from '../../lib/clock';

const MAX_PER_CLUSTER = 3;
/** A backup whose server sends nothing for this long no longer counts against others. */
const SILENT_MS = 5_000;

/** Other backups start at once: a caller is waiting for them, or their data is at risk. */
const DEFERRABLE: readonly BackupTrigger[] = ['schedule', 'after-repair'];
/** These pass the other waiting backups, in this order. */
const URGENT: readonly BackupTrigger[] = ['quorum-lost', 'manual'];

interface Backup {
  cluster: string;
  trigger: BackupTrigger;
  startedAt: number;
  phase: 'requested' | 'waiting' | 'transferring' | 'stalled';
  /** Set once it has given up a slot. It keeps its buffers. */
  hasStalled?: boolean;
  resume?: () => void;
}

export interface BackupSlot {
  /** Call it once Consul has responded. Resolves when the snapshot may be read from the result. */
  transfer(
    bytes: AsyncIterable<Uint8Array>,
  ): Promise<AsyncIterable<Uint8Array>>;
}

/**
 * Limits the backups of one backend replica. Requests load a cluster, so each
 * cluster has its own limit. Only transfers need memory, so clusters share that
 * limit, and a server that does not respond takes nothing of it.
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
    const isNext = ({ phase, startedAt }: Backup) =>
      phase === 'requested' ? startedAt > recent : phase === 'waiting';
    const next = all.filter(
      it => DEFERRABLE.includes(it.trigger) && isNext(it),
    );
    return (
      own.length < MAX_PER_CLUSTER &&
      hasSlot(cluster, [...this.#transfers(), ...next.map(it => it.cluster)])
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
      trigger,
      startedAt: this.clock.elapsed(),
      phase: 'requested',
    };
    if (!signal.aborted) this.#backups.add(backup);
    const release = () => {
      this.#backups.delete(backup);
      backup.resume?.();
      this.#admit();
    };
    signal.addEventListener('abort', release, { once: true });
    return {
      transfer: async bytes => {
        await this.#waitForTurn(backup, signal);
        return this.#read(backup, bytes, signal);
      },
    };
  }

  /** Gives up the slot while the server is silent, and waits for another before it continues. */
  async *#read(
    backup: Backup,
    bytes: AsyncIterable<Uint8Array>,
    signal: AbortSignal,
  ): AsyncGenerator<Uint8Array> {
    const watch = () =>
      this.clock.after(SILENT_MS, () => {
        const paused = [...this.#backups].filter(
          it => it.hasStalled && it.phase !== 'transferring',
        );
        if (paused.length >= SNAPSHOT_SLOTS) return;
        backup.phase = 'stalled';
        backup.hasStalled = true;
        this.#admit();
      });
    let cancel = watch();
    try {
      for await (const chunk of bytes) {
        cancel();
        await this.#waitForTurn(backup, signal);
        yield chunk;
        cancel = watch();
      }
    } finally {
      cancel();
    }
    // The verification follows.
    await this.#waitForTurn(backup, signal);
  }

  async #waitForTurn(backup: Backup, signal: AbortSignal): Promise<void> {
    // A repair waits for its safety backup, possibly with client traffic blocked.
    if (backup.trigger === 'safety') backup.phase = 'transferring';
    if (backup.phase !== 'transferring' && !signal.aborted) {
      await new Promise<void>(resolve => {
        backup.phase = 'waiting';
        backup.resume = resolve;
        this.#admit();
      });
    }
    signal.throwIfAborted();
  }

  #admit(): void {
    const rank = ({ trigger }: Backup) =>
      URGENT.includes(trigger) ? URGENT.indexOf(trigger) : URGENT.length;
    const waiting = [...this.#backups].filter(it => it.phase === 'waiting');
    for (const next of waiting.sort((a, b) => rank(a) - rank(b))) {
      if (!hasSlot(next.cluster, this.#transfers(next.trigger))) continue;
      next.phase = 'transferring';
      next.resume?.();
    }
  }

  /** The cluster of each transfer. A cluster's scheduled backups take nothing of its share for an urgent one. */
  #transfers(next: BackupTrigger = 'schedule'): string[] {
    return [...this.#backups]
      .filter(it => it.phase === 'transferring')
      .map(it =>
        URGENT.includes(next) && DEFERRABLE.includes(it.trigger)
          ? ''
          : it.cluster,
      );
  }
}
