import {
  AuthService,
  LoggerService,
  SchedulerServiceTaskRunner,
} from '@backstage/backend-plugin-api';
import { ResponseError, stringifyError } from '@backstage/errors';
import {
  CatalogService,
  EntityProvider,
  EntityProviderConnection,
} from '@backstage/plugin-catalog-node';
import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';
import { componentsOf } from './componentsOf';
import { withoutForeignEntities } from './withoutTaken';

const NAME = 'stateful-apps';

/**
 * Gives the catalog the components that StatefulSets created here describe.
 * The sets are the only place where they are kept: a component goes with the
 * last set that points back at it.
 */
export class StatefulAppsEntityProvider implements EntityProvider {
  readonly #apps: StatefulAppsService;
  readonly #auth: AuthService;
  readonly #catalog: CatalogService;
  readonly #logger: LoggerService;
  readonly #runner: SchedulerServiceTaskRunner;
  /** The last failure that was told, so that each is told once. */
  #told?: string;

  constructor(options: {
    apps: StatefulAppsService;
    auth: AuthService;
    catalog: CatalogService;
    logger: LoggerService;
    runner: SchedulerServiceTaskRunner;
  }) {
    this.#apps = options.apps;
    this.#auth = options.auth;
    this.#catalog = options.catalog;
    this.#logger = options.logger;
    this.#runner = options.runner;
  }

  getProviderName(): string {
    return NAME;
  }

  async connect(connection: EntityProviderConnection): Promise<void> {
    await this.#runner.run({
      id: 'stateful-apps-entities',
      fn: async signal => {
        try {
          await this.#refresh(connection, signal);
          this.#told = undefined;
        } catch (error) {
          this.#logProblems(error);
        }
      },
    });
  }

  async #refresh(
    connection: EntityProviderConnection,
    signal: AbortSignal,
  ): Promise<void> {
    const credentials = await this.#auth.getOwnServiceCredentials();
    const answer = await this.#apps.listEntities({ credentials, signal });
    const components = await withoutForeignEntities(
      componentsOf(answer.items),
      answer.complete,
      this.#catalog,
      credentials,
    );
    const entities = components.map(entity => ({ entity, locationKey: NAME }));
    await connection.applyMutation(
      // What is missing has gone only where the answer is whole.
      answer.complete
        ? { type: 'full', entities }
        : { type: 'delta', added: entities, removed: [] },
    );
  }

  #logProblems(error: unknown): void {
    const message =
      error instanceof ResponseError
        ? error.cause.message
        : stringifyError(error);
    if (message === this.#told) return;
    this.#told = message;
    this.#logger.warn(
      `The components of stateful apps could not be read; those that the catalog has stay as they are. It is tried again. ${message}`,
    );
  }
}
