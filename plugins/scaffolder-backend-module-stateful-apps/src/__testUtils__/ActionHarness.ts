import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { ActionContext } from '@backstage/plugin-scaffolder-node';
import { createMockActionContext } from '@backstage/plugin-scaffolder-node-test-utils';
import { JsonObject, JsonValue } from '@backstage/types';
import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';
import { createActions } from '../actions/createActions';
import { Clock } from '../lib/wait';
import { FakeApps } from './FakeApps';

/**
 * Runs single actions as the user `anna`, with an in-memory backend and a fake
 * clock.
 */
export class ActionHarness {
  readonly apps = new FakeApps();
  readonly lines: string[] = [];
  /** As the scaffolder receives them. One message can have several lines. */
  readonly messages: string[] = [];
  /** The messages that a backend with `LOG_LEVEL=warn` keeps. */
  readonly warnings: string[] = [];
  readonly outputs: Record<string, unknown> = {};
  /** Checkpoints that a recovered task keeps from its previous run. */
  readonly checkpoints = new Map<string, JsonValue>();
  catalog: CatalogService = catalogServiceMock();
  now = 0;
  /** Called when waiting begins. */
  onSleep?: () => void;

  readonly #apps: StatefulAppsService;
  readonly #clock: Clock;

  /**
   * @param apps - a real backend instead of the in-memory one. Pass a real
   * clock with it.
   */
  constructor(apps?: StatefulAppsService, clock?: Clock) {
    this.#apps = apps ?? (this.apps as unknown as StatefulAppsService);
    this.#clock = clock ?? {
      now: () => this.now,
      sleep: async (ms, signal) => {
        // BatchedLogger writes on the next turn of the event loop.
        if (this.onSleep) await new Promise(resolve => setImmediate(resolve));
        this.onSleep?.();
        signal?.throwIfAborted();
        this.now += ms;
      },
    };
  }

  async run(
    id: string,
    input: JsonObject,
    more: Partial<ActionContext<JsonObject>> = {},
  ): Promise<void> {
    const actions = createActions({
      apps: this.#apps,
      catalog: this.catalog,
      auth: mockServices.auth({ pluginId: 'scaffolder' }),
      clock: this.#clock,
      appUrl: 'https://backstage.example.com',
      defaultMetadata: { labels: { 'cost-center': 'shop' }, annotations: {} },
    });
    const action = actions.find(each => each.id === id);
    if (!action) throw new Error(`There is no action ${id}`);
    const context: ActionContext<JsonObject> = {
      ...createMockActionContext<JsonObject>({
        input,
        workspacePath: more.workspacePath ?? '/no/folder',
      }),
      getInitiatorCredentials: async () =>
        mockCredentials.user('user:default/anna'),
      checkpoint: async ({ key: name, fn }) => {
        const key = `${more.step?.id}.${name}`;
        const known = this.checkpoints.get(key);
        if (known !== undefined) return known as never;
        const value = await fn();
        this.checkpoints.set(key, value as JsonValue);
        return value;
      },
      output: (name, value) => {
        this.outputs[name] = value;
      },
      ...more,
    };
    for (const level of ['info', 'warn', 'error'] as const) {
      context.logger[level] = message => {
        this.messages.push(message);
        if (level !== 'info') this.warnings.push(message);
        this.lines.push(...message.split('\n'));
      };
    }
    await action.handler(context as never);
  }

  get log(): string {
    return this.lines.join('\n');
  }
}
