import { LoggerService } from '@backstage/backend-plugin-api';
import { NotImplementedError, toError } from '@backstage/errors';
import { Clock } from '../clock';

const RETRY_MS = 2_000;
/** Backstage is not ready meanwhile, so the startup then continues in the background. */
const OVERDUE_MS = 60_000;

/** Repeats the steps of the startup while the database is unreachable, or another replica migrates it. */
export class StartupRetry {
  /** Resolves with the cause if a step still fails a minute after the start. */
  readonly overdue: Promise<Error>;
  readonly #overdueAt: number;
  #onOverdue: (cause: Error) => void = () => {};
  #isStopped = false;
  #wake = () => {};

  constructor(
    private readonly options: { clock: Clock; logger: LoggerService },
  ) {
    this.#overdueAt = options.clock.elapsed() + OVERDUE_MS;
    this.overdue = new Promise(resolve => {
      this.#onOverdue = resolve;
    });
  }

  get isStopped(): boolean {
    return this.#isStopped;
  }

  /** Rejects only for an unsupported database, or after `stop`. */
  async run<T>(step: () => Promise<T>): Promise<T> {
    const { clock, logger } = this.options;
    let logged: string | undefined;
    while (!this.#isStopped) {
      try {
        return await step();
      } catch (thrown) {
        if (thrown instanceof NotImplementedError) throw thrown;
        const error = toError(thrown);
        if (error.message !== logged)
          logger.warn(`The database is not ready. Retrying. ${error.message}`);
        logged = error.message;
        if (clock.elapsed() >= this.#overdueAt) this.#onOverdue(error);
        await new Promise<void>(resolve => {
          this.#wake = resolve;
          clock.after(RETRY_MS, resolve);
        });
      }
    }
    throw new Error('The backend stopped before its database was ready.');
  }

  stop(): void {
    this.#isStopped = true;
    this.#wake();
  }
}
