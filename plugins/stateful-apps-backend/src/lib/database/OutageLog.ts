import { LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';

/** Says once that the database does not answer, as that fails each app at each observation, and once that it does again. */
export class OutageLog {
  readonly #what: string;
  readonly #logger: LoggerService;
  #isFailing = false;

  /** @param what - is kept in the database, in the plural. */
  constructor(what: string, logger: LoggerService) {
    this.#what = what;
    this.#logger = logger;
  }

  succeeded(): void {
    if (this.#isFailing)
      this.#logger.info(`${this.#what} are being saved again.`);
    this.#isFailing = false;
  }

  failed(error: unknown): void {
    if (!this.#isFailing) {
      this.#logger.warn(
        `${
          this.#what
        } cannot be read from or saved to the database. Retrying automatically.`,
        toError(error),
      );
    }
    this.#isFailing = true;
  }
}
