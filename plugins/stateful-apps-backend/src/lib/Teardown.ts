import { LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import { withDeadline } from './async';
import { Clock } from './clock';

/** Well within the 30 s that Kubernetes grants a pod by default. */
const LIMIT_MS = 10_000;

type Stop = (options: { force: boolean }) => unknown;

/** Stops the plugin's parts in reverse order, at shutdown or after a failed start. */
export class Teardown {
  readonly #stops: Stop[] = [];

  constructor(
    private readonly clock: Clock,
    private readonly logger: LoggerService,
  ) {}

  add(...stops: Stop[]): void {
    this.#stops.push(...stops);
  }

  /** Never rejects. Past the deadline, the remaining parts are stopped with `force`, and not awaited. */
  async run(): Promise<void> {
    const end = this.clock.elapsed() + LIMIT_MS;
    for (const stop of this.#stops.splice(0).reverse()) {
      const leftMs = Math.max(Math.floor(end - this.clock.elapsed()), 0);
      try {
        await withDeadline(
          this.clock,
          leftMs,
          Promise.resolve(stop({ force: leftMs === 0 })),
        );
      } catch (error) {
        this.logger.warn(
          'A part of the plugin did not stop cleanly.',
          toError(error),
        );
      }
    }
  }
}
