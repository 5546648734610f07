import { LoggerService } from '@backstage/backend-plugin-api';
import { JsonObject } from '@backstage/types';

const LEVELS = ['info', 'warn', 'error'] as const;

/**
 * Joins lines that are logged together into one message, at their highest
 * level. The scaffolder does not await the write of a message, so on PostgreSQL
 * separate messages would be stored in any order.
 */
export class BatchedLogger implements LoggerService {
  readonly #logger: LoggerService;
  #lines: string[] = [];
  #level = 0;

  constructor(logger: LoggerService) {
    this.#logger = logger;
  }

  info = (line: string) => this.#add('info', line);
  warn = (line: string) => this.#add('warn', line);
  error = (line: string) => this.#add('error', line);
  debug = (line: string) => this.#logger.debug(line);
  child = (meta: JsonObject) => this.#logger.child(meta);

  flush(): void {
    if (this.#lines.length === 0) return;
    this.#logger[LEVELS[this.#level]](this.#lines.join('\n'));
    this.#lines = [];
    this.#level = 0;
  }

  #add(level: (typeof LEVELS)[number], line: string): void {
    if (this.#lines.length === 0) setImmediate(() => this.flush());
    this.#lines.push(line);
    this.#level = Math.max(this.#level, LEVELS.indexOf(level));
  }
}
