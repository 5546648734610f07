import { LogEntry } from '@stateful-apps/backstage-plugin-common';

const MAX_ENTRIES = 5_000;
const MAX_CHARACTERS = 4_000_000;

/** Limits of one read, and so of one stream event. */
const MAX_READ_ENTRIES = 500;
const MAX_READ_CHARACTERS = 200_000;

/** What a reader gets next. */
export interface LogPart {
  entries: LogEntry[];
  /** How many entries before these were already evicted. */
  leftOut: number;
  /** The position for the next read. */
  next: number;
}

/**
 * A bounded buffer of the newest log entries, at consecutive positions. Readers
 * keep their own position, so the buffer has no state per reader.
 */
export class LogRing {
  #entries: LogEntry[] = [];
  #characters = 0;
  #end: number;

  /** @param first - the position of the first entry. */
  constructor(readonly first: number) {
    this.#end = first;
  }

  /** Position of the oldest entry that is kept. */
  get start(): number {
    return this.#end - this.#entries.length;
  }

  /** Position that the next entry will have. */
  get end(): number {
    return this.#end;
  }

  push(entries: readonly LogEntry[]): void {
    for (const entry of entries) {
      this.#entries.push(entry);
      this.#characters += entry.text.length;
    }
    this.#end += entries.length;
    let evicted = Math.max(this.#entries.length - MAX_ENTRIES, 0);
    for (const { text } of this.#entries.slice(0, evicted)) {
      this.#characters -= text.length;
    }
    while (this.#characters > MAX_CHARACTERS) {
      this.#characters -= this.#entries[evicted].text.length;
      evicted += 1;
    }
    this.#entries.splice(0, evicted);
  }

  read(position: number): LogPart {
    const from = Math.max(position, this.start);
    const entries: LogEntry[] = [];
    let characters = 0;
    for (const entry of this.#entries.slice(from - this.start)) {
      characters += entry.text.length;
      if (entries.length === MAX_READ_ENTRIES) break;
      if (entries.length > 0 && characters > MAX_READ_CHARACTERS) break;
      entries.push(entry);
    }
    return {
      entries,
      leftOut: from - position,
      next: from + entries.length,
    };
  }

  all(): readonly LogEntry[] {
    return this.#entries;
  }
}
