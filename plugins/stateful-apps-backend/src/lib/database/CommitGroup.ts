import { Knex } from 'knex';
import { setImmediate } from 'node:timers/promises';
import { isSqlite } from './openDatabase';

/** Limits a group, so that other writers do not wait long. */
const MAX_GROUP_SIZE = 30;

interface Waiting {
  work: (tx: Knex.Transaction) => Promise<unknown>;
  resolve: (result: any) => void;
  reject: (error: unknown) => void;
}

/**
 * Groups concurrent writes into one transaction on SQLite, where each commit
 * blocks the event loop and every app has something to write at startup. A
 * database server does not block the backend, and a group would hold its row
 * locks for longer, so writes to a server are not grouped.
 */
export class CommitGroup {
  readonly #knex: Knex;
  readonly #isFile: boolean;
  readonly #waiting: Waiting[] = [];
  #isWriting = false;

  constructor(knex: Knex) {
    this.#knex = knex;
    this.#isFile = isSqlite(knex);
  }

  /**
   * Runs `work` in a transaction that may be shared. If the group fails, each
   * member is rerun in its own transaction and only gets its own error.
   */
  run<T>(work: (tx: Knex.Transaction) => Promise<T>): Promise<T> {
    if (!this.#isFile) return this.#knex.transaction(work);
    return new Promise((resolve, reject) => {
      this.#waiting.push({ work, resolve, reject });
      if (!this.#isWriting) void this.#writeAll();
    });
  }

  async #writeAll(): Promise<void> {
    this.#isWriting = true;
    while (this.#waiting.length > 0) {
      // SQLite is synchronous. Without yielding, requests would wait for all
      // groups.
      await setImmediate();
      const group = this.#waiting.splice(0, MAX_GROUP_SIZE);
      if (await this.#write(group)) continue;
      for (const each of group) await this.#writeAlone(each);
    }
    this.#isWriting = false;
  }

  /** Returns whether the group was committed. */
  async #write(group: readonly Waiting[]): Promise<boolean> {
    const results: unknown[] = [];
    try {
      await this.#knex.transaction(async tx => {
        for (const { work } of group) results.push(await work(tx));
      });
    } catch {
      return false;
    }
    group.forEach(({ resolve }, index) => resolve(results[index]));
    return true;
  }

  async #writeAlone({ work, resolve, reject }: Waiting): Promise<void> {
    await this.#knex.transaction(work).then(resolve, reject);
  }
}
