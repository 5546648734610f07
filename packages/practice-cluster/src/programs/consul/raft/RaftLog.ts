import { LogEntry, RaftServer, RaftSnapshot } from './LogEntry';

/** Persists the log. */
export interface LogStorage {
  saveEntries(entries: readonly LogEntry[]): void;
  saveSnapshot(snapshot: RaftSnapshot): void;
}

/**
 * A server's log: a snapshot and the entries after it. Entries have no gaps,
 * and only uncommitted entries are ever removed.
 */
export class RaftLog {
  /**
   * The last entry, even if a snapshot since startup covers it: real Raft keeps
   * trailing entries.
   */
  private last: LogEntry | undefined;

  constructor(
    private readonly storage: LogStorage,
    private base: RaftSnapshot | undefined,
    private entries: readonly LogEntry[],
  ) {
    this.last = entries.at(-1);
  }

  get snapshot(): RaftSnapshot | undefined {
    return this.base;
  }

  /** Where the entries end; 0 and 0 where there is only a snapshot. */
  get end(): { index: number; term: number } {
    const { index = 0, term = 0 } = this.last ?? {};
    return { index, term };
  }

  get length(): number {
    return this.entries.length;
  }

  get lastIndex(): number {
    return (this.entries.at(-1) ?? this.base)?.index ?? 0;
  }

  get lastTerm(): number {
    return (this.entries.at(-1) ?? this.base)?.term ?? 0;
  }

  /**
   * The newest configuration takes effect when written, before it is committed.
   */
  get configuration(): readonly RaftServer[] {
    return this.configurationUpTo(Infinity).servers;
  }

  get configurationIndex(): number {
    return this.configurationUpTo(Infinity).at;
  }

  /** The configuration that held at an index, and where it was written. */
  configurationUpTo(index: number): {
    servers: readonly RaftServer[];
    at: number;
  } {
    for (let at = this.entries.length - 1; at >= 0; at -= 1) {
      const entry = this.entries[at];
      if (entry.kind === 'configuration' && entry.index <= index) {
        return { servers: entry.servers, at: entry.index };
      }
    }
    const { configuration = [], configurationIndex = 0 } = this.base ?? {};
    return { servers: configuration, at: configurationIndex };
  }

  /** Undefined if there is no such entry, or none any more. */
  termAt(index: number): number | undefined {
    if (index === 0) return 0;
    if (index === this.base?.index) return this.base.term;
    return this.entryAt(index)?.term;
  }

  entryAt(index: number): LogEntry | undefined {
    return this.entries[index - 1 - (this.base?.index ?? 0)];
  }

  /** Entries from `index` on; undefined if a snapshot has replaced them. */
  since(index: number): readonly LogEntry[] | undefined {
    const first = (this.base?.index ?? 0) + 1;
    return index < first ? undefined : this.entries.slice(index - first);
  }

  append(entry: LogEntry): void {
    this.replaceEntries([...this.entries, entry]);
  }

  /**
   * Merges a leader's entries, discarding local entries from the first conflict
   * on.
   */
  merge(entries: readonly LogEntry[]): void {
    const news = entries.filter(
      ({ index, term }) =>
        index > this.compacted && this.termAt(index) !== term,
    );
    if (news.length === 0) return;
    const kept = this.entries.filter(({ index }) => index < news[0].index);
    const taken = entries.filter(({ index }) => index >= news[0].index);
    this.replaceEntries([...kept, ...taken]);
  }

  /** Replaces all entries up to the snapshot's index with the snapshot. */
  compact(snapshot: RaftSnapshot): void {
    const kept = this.since(snapshot.index + 1) ?? [];
    const continues = this.termAt(snapshot.index) === snapshot.term;
    this.base = snapshot;
    this.storage.saveSnapshot(snapshot);
    if (!continues) this.last = undefined;
    this.replaceEntries(continues ? kept : []);
  }

  private get compacted(): number {
    return this.base?.index ?? 0;
  }

  private replaceEntries(entries: readonly LogEntry[]) {
    this.entries = entries;
    this.last = entries.at(-1) ?? this.last;
    this.storage.saveEntries(entries);
  }
}
