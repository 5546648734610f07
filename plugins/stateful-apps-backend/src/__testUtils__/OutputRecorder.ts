import { inspect } from 'node:util';
import {
  BackendFeature,
  coreServices,
  createServiceFactory,
  RootLoggerService,
} from '@backstage/backend-plugin-api';
import { Knex } from 'knex';
import { eventsServiceRef } from '../notifications/events';

/** All that backends tell: to the log, in events, and to those who ask their API. */
export class OutputRecorder {
  readonly #texts: string[] = [];

  tell(...what: unknown[]): void {
    this.#texts.push(inspect(what, { depth: 9, maxStringLength: Infinity }));
  }

  /**
   * What has a backend write its log and its events here. Also what is audited
   * is logged.
   *
   * @param onLog - is given what each entry of the log has beside its message.
   */
  services(onLog: (meta: any) => void = () => {}): BackendFeature[] {
    const keep = (message: string, meta?: any) => {
      this.tell(message, meta);
      onLog(meta);
    };
    const logger: RootLoggerService = {
      ...{ debug: keep, info: keep, warn: keep, error: keep },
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

  /** Those of the secrets that stand, as they are or in base64, in a row of the database, or in anything that was told. */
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
