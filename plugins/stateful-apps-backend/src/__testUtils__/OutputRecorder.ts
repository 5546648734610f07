import { inspect } from 'node:util';
import {
  BackendFeature,
  coreServices,
  createServiceFactory,
  RootLoggerService,
} from '@backstage/backend-plugin-api';
import { eventsServiceRef } from '@backstage/plugin-events-node';
import { Knex } from 'knex';

/** Records a backend's logs, events and API responses. */
export class OutputRecorder {
  readonly #texts: string[] = [];

  keep(text: string): void {
    this.#texts.push(text);
  }

  tell(...what: unknown[]): void {
    this.keep(inspect(what, { depth: 9, maxStringLength: Infinity }));
  }

  /**
   * Services that send a backend's log and events here. The log includes audit
   * events.
   *
   * @param onLog - receives the metadata of each log entry.
   */
  services(onLog: (meta: any) => void = () => {}): BackendFeature[] {
    const log = (message: string, meta?: any) => {
      this.tell(message, meta);
      onLog(meta);
    };
    const logger: RootLoggerService = {
      ...{ debug: log, info: log, warn: log, error: log },
      child: () => logger,
    };
    return [
      createServiceFactory({
        service: coreServices.rootLogger,
        deps: {},
        factory: () => logger,
      }),
      createServiceFactory({
        service: eventsServiceRef,
        deps: {},
        factory: () => ({
          publish: async event => this.tell(event),
          subscribe: async () => {},
        }),
      }),
    ];
  }

  /**
   * The secrets that appear, in plain text or base64, in the database or the
   * recorded output.
   */
  async findSecrets(knex: Knex, secrets: readonly string[]): Promise<string[]> {
    const tables = await knex('sqlite_master').where({ type: 'table' });
    const rows = await Promise.all(tables.map(({ name }) => knex(name)));
    const text = rows
      .flat()
      .flatMap(row => Object.values(row as object))
      .map(value => (Buffer.isBuffer(value) ? value.toString() : `${value}`))
      .concat(this.#texts)
      .join('\n');
    if (!text.includes('app-repair')) throw new Error('No repair was audited.');
    return secrets.filter(secret =>
      [secret, Buffer.from(secret).toString('base64')].some(form =>
        text.includes(form),
      ),
    );
  }
}
