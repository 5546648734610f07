import { Knex } from 'knex';
import { setImmediate } from 'node:timers/promises';
import { isSqlite } from './openDatabase';

/** What one commit takes, so that others who write do not wait long. */
const MOST = 30;

interface Waiting {
  work: (tx: Knex.Transaction) => Promise<unknown>;
  resolve: (result: any) => void;
  reject: (error: unknown) => void;
}

/**
 * Writes together what is to be written at the same time, where the database is
 * a file. The whole backend stands still for each commit there, and at the start
 * there is something to write for each app. A server commits beside us, and
 * others would wait for all rows of a group there.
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
   * Runs `work` in a transaction that it may share with others. Where one of
   * these fails, each is run again in one of its own, and only its own failure
   * is thrown.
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
      // SQLite answers without the event loop: requests would wait for all groups.
      await setImmediate();
      const group = this.#waiting.splice(0, MOST);
      if (await this.#write(group)) continue;
      for (const each of group) await this.#writeAlone(each);
    }
    this.#isWriting = false;
  }

  /** Answers whether it was written. */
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
