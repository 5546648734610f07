import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import { LifetimeStage } from './LifetimeStage';

/** Another page source replaces this file, and keeps files that it did not write. */
const PAGE = '/usr/share/nginx/html/index.html';

/** The acknowledged writes that an app must still have. Each nginx replica has only its own. */
export class Ledger {
  writes = 0;
  #due: Array<{ key: string; ordinal: number }> = [];
  /** What was due after each write, because a restore brings that back. */
  readonly #history: Array<{
    at: number;
    due: Array<{ key: string; ordinal: number }>;
  }> = [];
  #attempts = 0;

  constructor(
    private readonly stage: LifetimeStage,
    private readonly isConsul: boolean,
  ) {}

  async write(ordinal: number): Promise<boolean> {
    const key = `write-${++this.#attempts}-end`;
    const script = this.isConsul
      ? `consul kv put ledger/${key} 1`
      : `echo ${key} >> ${PAGE}`;
    if ((await this.stage.sh(ordinal, script)) === undefined) return false;
    this.writes++;
    this.#set([...this.#due, { key, ordinal }]);
    return true;
  }

  /** @returns `undefined` if the replica cannot be read. */
  async missing(ordinal: number): Promise<string[] | undefined> {
    const found = await this.stage.sh(
      ordinal,
      this.isConsul ? 'consul kv export -stale ledger/' : `cat ${PAGE}`,
    );
    return found === undefined
      ? undefined
      : this.#due
          .filter(
            it =>
              (this.isConsul || it.ordinal === ordinal) &&
              !found.includes(it.key),
          )
          .map(it => it.key);
  }

  /** Records a loss that the owner caused or accepted. Default: of all data. */
  discard(ordinals?: number[]): void {
    this.#set(
      this.#due.filter(it => ordinals && !ordinals.includes(it.ordinal)),
    );
  }

  /**
   * A restore that did not finish may have left either state. It counts from the
   * run's end, because an automatic backup can follow before the owner has seen that.
   */
  restore(
    takenAt: number,
    { state, endedAt }: RepairRun,
    ordinals?: number[],
  ): void {
    const isDone = state === 'done';
    const { due = [] } = this.#history.findLast(it => it.at < takenAt) ?? {};
    const isCovered = ({ ordinal }: { ordinal: number }) =>
      ordinals?.includes(ordinal) ?? true;
    this.#set(
      [
        ...this.#due.filter(it => !isCovered(it)),
        ...due.filter(
          it => isCovered(it) && (isDone || this.#due.includes(it)),
        ),
      ],
      Date.parse(endedAt!) - 1,
    );
  }

  #set(
    due: Array<{ key: string; ordinal: number }>,
    at = this.stage.now(),
  ): void {
    this.#due = due;
    this.#history.push({ at, due });
  }
}
