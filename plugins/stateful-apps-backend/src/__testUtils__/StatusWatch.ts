import { NotificationSendOptions } from '@backstage/plugin-notifications-node';
import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import { SseReader } from './SseReader';
import { isAllClear, StatusLog } from './StatusLog';

/** Fills a `StatusLog` from a backend that runs on the practice cluster's clock. */
export class StatusWatch extends StatusLog {
  #reader?: SseReader;

  constructor(
    private readonly stage: { now(): number; pass(ms: number): Promise<void> },
  ) {
    super();
  }

  /** Call it regularly: it reconnects after a restart of the backend. */
  follow(url: string): void {
    for (const message of this.#reader?.messages.splice(0) ?? [])
      this.add(message);
    if (!this.#reader || this.#reader.ended) this.#reader = new SseReader(url);
  }

  notify({ payload: { topic, title, scope } }: NotificationSendOptions): void {
    if (topic !== 'verdict') return;
    // On this fast clock, a digest from before the approval can arrive seconds
    // after it. Its scope has the time at which it was written.
    const writtenAt = scope?.match(/^administrators:(.+)/)?.[1];
    const at =
      writtenAt && !isAllClear(title)
        ? Date.parse(writtenAt)
        : this.stage.now();
    this.alerts.push({ at, title });
  }

  /** Lets the status settle, and checks everything that was recorded. */
  async finish(url: string, run: RepairRun): Promise<void> {
    const end = this.stage.now() + 30_000;
    do {
      await this.stage.pass(500);
      this.follow(url);
    } while (!this.isSettled && this.stage.now() < end);
    this.#reader?.close();
    this.check(run);
  }
}
