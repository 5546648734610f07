import { permissionsServiceFactory } from '@backstage/backend-defaults/permissions';
import {
  coreServices,
  createServiceFactory,
} from '@backstage/backend-plugin-api';
import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import permissionPlugin from '@backstage/plugin-permission-backend';
import { createStatefulAppsPolicyModule } from '@stateful-apps/backstage-plugin-node';
import { randomUUID } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startPracticeCluster } from 'practice-cluster';
import { openFileDatabase } from '../__testUtils__/openFileDatabase';
import { startChain } from '../__testUtils__/startChain';
import { testKey } from '../consulBackups/repository/__testUtils__/keys';

jest.setTimeout(110_000);

const APPS = { anna: 'consul-persistent', ben: 'consul' };
const pathOf = app => `/stateful-apps/apps/practice/course/${app}`;

const entityOf = ([owner, name]) => ({
  apiVersion: 'backstage.io/v1alpha1',
  kind: 'Component',
  metadata: {
    namespace: 'default',
    name,
    annotations: {
      'stateful-apps.io/statefulset': `course/${name}`,
      'backstage.io/kubernetes-label-selector': `app=${name}`,
    },
  },
  relations: [{ type: 'ownedBy', targetRef: `user:default/${owner}` }],
});

/** The permission backend gives conditions only to a plugin that acts for a user. The stock mock omits that actor. */
const authWithActor = createServiceFactory({
  service: coreServices.auth,
  deps: { plugin: coreServices.pluginMetadata },
  factory({ plugin }) {
    const auth = mockServices.auth({ pluginId: plugin.getId() });
    const issue = auth.getPluginRequestToken.bind(auth);
    auth.getPluginRequestToken = async options => {
      const { onBehalfOf } = options;
      if (!auth.isPrincipal(onBehalfOf, 'user')) return issue(options);
      const actor = { subject: `plugin:${plugin.getId()}` };
      const { userEntityRef } = onBehalfOf.principal;
      return { token: mockCredentials.user.token(userEntityRef, { actor }) };
    };
    return auth;
  },
});

describe('the exported policy, with the permission backend and two users', () => {
  let cluster;
  let database;
  let directory;
  let chain;

  async function call(user, path, body?) {
    const response = await fetch(chain.url.replace('/stateful-apps', path), {
      method: body ? 'POST' : 'GET',
      headers: {
        authorization: mockCredentials.user.header(`user:default/${user}`),
        'content-type': 'application/json',
        'backstage-kubernetes-cluster': 'practice',
      },
      body: body && JSON.stringify(body),
    });
    const text = await response.text();
    return { status: response.status, text, json: () => JSON.parse(text) };
  }

  async function until(read) {
    for (;;) {
      const value = await read();
      if (value) return value;
      await new Promise(resolve => setTimeout(resolve, 250));
    }
  }

  /** The approval of a pod restart, from the plan that the app's owner gets. */
  async function approvalOf(owner) {
    const name = APPS[owner];
    const path = `${pathOf(name)}/repair-plan?repair=restart-pod&ordinal=1`;
    const plan = await until(async () => {
      const answer = (await call(owner, path)).json();
      return answer.steps?.length > 0 && answer;
    });
    return {
      id: randomUUID(),
      request: { repair: 'restart-pod', ordinal: 1 },
      planId: plan.id,
      expiresAt: plan.expiresAt,
      name,
      acceptsLoss: true,
      reason: 'It hangs.',
    };
  }

  beforeAll(async () => {
    cluster = await startPracticeCluster();
    database = await openFileDatabase();
    directory = await mkdtemp(join(tmpdir(), 'stateful-apps-policy-'));
    chain = await startChain(cluster, {
      access: 'policy',
      backups: { keys: [testKey(1)], store: { directory } },
      catalog: catalogServiceMock.factory({
        entities: Object.entries(APPS).map(entityOf),
      }),
      permissions: permissionsServiceFactory,
      features: [
        authWithActor,
        permissionPlugin,
        createStatefulAppsPolicyModule({
          adminGroups: ['user:default/root'],
          fallback: 'allow-all',
        }),
        mockServices.database.factory({
          knex: database.knex,
          migrations: { skip: false },
        }),
      ],
    });
    for (const [owner, app] of Object.entries(APPS)) {
      await until(async () => {
        const { status, text } = await call(owner, pathOf(app));
        if (status === 400) throw new Error(text);
        return status === 200;
      });
    }
  });

  afterAll(async () => {
    await chain.stop();
    await cluster.close();
    await database.close();
    await rm(directory, { recursive: true });
  });

  it.each(Object.entries(APPS))('lists for %s only %s', async (user, app) => {
    const { items } = (await call(user, '/stateful-apps/apps')).json();
    expect(items.map(({ id }) => id)).toEqual([`practice/course/${app}`]);
  });

  it.each([
    '',
    '/history',
    '/advice',
    '/repairs',
    '/backups',
    '/repair-plan?repair=restart',
    '/logs',
  ])("refuses GET %s of the other user's app", async path => {
    const url = pathOf(APPS.ben) + path;
    const [owner, other] = [await call('ben', url), await call('anna', url)];
    expect(owner.status).toBe(200);
    expect(other.status).toBe(403);
  });

  it('tells only a reader of an app what they may do with it', async () => {
    const path = '/stateful-apps/access?app=';
    const url = `${path}practice/course/${APPS.ben}`;
    const { permissions } = (await call('ben', url)).json();
    expect(permissions).toContain('stateful-apps.repair.execute');
    expect(permissions).not.toContain('stateful-apps.snapshot.download');
    expect((await call('anna', url)).status).toBe(403);
    expect((await call('ben', `${path}consul`)).status).toBe(400);
  });

  it('lets only the owner repair and back up', async () => {
    const path = pathOf(APPS.anna);
    const approval = await approvalOf('anna');
    expect((await call('ben', `${path}/repairs`, approval)).status).toBe(403);
    expect((await call('ben', `${path}/backups`, {})).status).toBe(403);
    expect((await call('root', `${path}/repairs`)).text).not.toContain('hangs');

    expect((await call('anna', `${path}/repairs`, approval)).status).toBe(202);
    const run = await until(async () => {
      const found = (
        await call('anna', `${path}/repairs/${approval.id}`)
      ).json();
      return found.state !== 'running' && found;
    });
    expect(run).toMatchObject({
      state: 'done',
      approvedBy: 'user:default/anna',
    });
  });

  const entityRef = `component:default/${APPS.ben}`;
  const entity = entityOf(['ben', APPS.ben]);
  const pods = { group: '', apiVersion: 'v1', plural: 'pods' };

  it.each([
    ['/kubernetes/proxy/api/v1/namespaces/course/pods', undefined],
    [`/kubernetes/services/${APPS.ben}`, { entity, auth: {} }],
    ['/kubernetes/resources/workloads/query', { entityRef, auth: {} }],
    [
      '/kubernetes/resources/custom/query',
      { entityRef, auth: {}, customResources: [pods] },
    ],
    ['/stateful-apps/setup/check', {}],
  ])('reserves %s for administrators', async (path, body) => {
    const [admin, user] = [
      await call('root', path, body),
      await call('anna', path, body),
    ];
    // Past its permission check, the Kubernetes plugin loads an ES module, which Jest cannot do.
    expect(admin.status).not.toBe(403);
    expect(user.status).toBe(403);
    expect(user.text).not.toContain('consul-0');
  });
});
