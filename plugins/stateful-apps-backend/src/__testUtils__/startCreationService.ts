import {
  AuditorService,
  PermissionsService,
} from '@backstage/backend-plugin-api';
import { mockServices, ServiceMock } from '@backstage/backend-test-utils';
import { Entity } from '@backstage/catalog-model';
import {
  AuthorizeResult,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import { JsonObject } from '@backstage/types';
import request from 'supertest';
import { FakeCreateGateway } from './FakeCreateGateway';
import { FakeGateway } from './FakeGateway';
import { ManualClock } from './ManualClock';
import { expectDescribed } from './openApi';
import { rawNode } from './rawObjects';
import { startPlugin } from './startPlugin';

const CREATE = {
  enabled: true,
  clusters: [
    {
      name: 'one',
      namespaces: ['course', 'lab'],
      createNamespaces: true,
      useAppSecrets: true,
    },
  ],
};

/** What reached the audit log. */
export interface Audited {
  eventId: string;
  severityLevel: string | undefined;
  meta: any;
  outcome: 'success' | 'fail';
  /** The metadata that was added when the event ended. */
  result: any;
  error?: string;
}

/** The real plugin, creating apps in an in-memory cluster. */
export async function startCreationService(
  options: {
    config?: JsonObject;
    entities?: Entity[];
    decide?: (permission: string) => PolicyDecision;
  } = {},
) {
  const gateway = new FakeGateway();
  for (const name of ['node-1', 'node-2', 'node-3']) {
    gateway.put('nodes', rawNode(name));
  }
  const cluster = new FakeCreateGateway('course');
  const clock = new ManualClock();
  const audited: Audited[] = [];
  const allow = (): PolicyDecision => ({ result: AuthorizeResult.ALLOW });
  const { decide = allow } = options;
  const plugin = await startPlugin({
    gateway,
    createGateway: cluster,
    entities: options.entities,
    clock,
    config: options.config ?? {
      permission: { enabled: true },
      statefulApps: { create: CREATE },
    },
    permissions: mockServices.permissions.mock({
      authorizeConditional: async asked =>
        asked.map(({ permission }) => decide(permission.name)),
    }) as ServiceMock<PermissionsService>,
    auditor: auditorInto(audited),
  });

  /** Sends a request and validates the response against the OpenAPI file. */
  async function ask(
    method: 'GET' | 'POST',
    path: string,
    template: string,
    body?: object,
  ) {
    const send = request(plugin.url);
    const answer =
      method === 'GET'
        ? await send.get(path)
        : await send.post(path).send(body);
    expectDescribed(`${method} ${template}`, answer.status, answer.body);
    return answer;
  }

  if (!options.config) await untilChoicesAreRead(plugin.url, clock);
  audited.length = 0;
  return {
    gateway,
    cluster,
    clock,
    audited,
    plugin,
    ask,
    create: (body: object, dryRun = false) =>
      ask('POST', `/create?dryRun=${dryRun}`, '/create', body),
    preflight: (body: object) =>
      ask('POST', '/create/preflight', '/create/preflight', body),
    remove: (name: string, body: object, dryRun = false) =>
      ask(
        'POST',
        `/apps/one/course/${name}/deletion?dryRun=${dryRun}`,
        '/apps/{cluster}/{namespace}/{name}/deletion',
        body,
      ),
    stop: () => plugin.stop(),
  };
}

async function untilChoicesAreRead(url: string, clock: ManualClock) {
  let read = false;
  while (!read) {
    // The watches start at random within half a second.
    await clock.advance(100);
    const { body } = await request(url).get('/create/options');
    const [known] = body.clusters;
    read =
      !known ||
      (known.schedulableNodes !== undefined &&
        known.storageClasses !== undefined);
  }
}

function auditorInto(audited: Audited[]): ServiceMock<AuditorService> {
  return mockServices.auditor.mock({
    createEvent: async ({ eventId, severityLevel, meta }) => {
      const end =
        (outcome: Audited['outcome']) =>
        async (given?: { meta?: unknown; error?: Error }) => {
          audited.push({
            eventId,
            severityLevel,
            meta,
            outcome,
            result: given?.meta,
            error: given?.error?.message,
          });
        };
      return { success: end('success'), fail: end('fail') };
    },
  });
}
