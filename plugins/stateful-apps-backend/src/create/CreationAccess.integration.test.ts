import {
  AuthorizeResult,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import { mockCredentials } from '@backstage/backend-test-utils';
import {
  statefulAppsAppCreatePermission,
  statefulAppsAppReadPermission,
} from '@stateful-apps/backstage-plugin-common';
import {
  createStatefulAppsConditionalDecision,
  statefulAppsConditions,
} from '@stateful-apps/backstage-plugin-node';
import request from 'supertest';
import { nginxRequest } from '../__testUtils__/createRequests';
import { startCreationService } from '../__testUtils__/startCreationService';

const { inNamespace, inCluster, isEntityOwner } = statefulAppsConditions;
const CREATE = {
  enabled: true,
  clusters: [
    { name: 'one', namespaces: ['course', 'lab'], createNamespaces: true },
  ],
};
const KEEP = { deleteClaims: false, deleteSecrets: false };
const MEMBERS = '/apps/one/course/web/consul-members';
const VOTERS = '/apps/one/course/web/consul-voters';

function onlyHere(
  condition: Parameters<typeof createStatefulAppsConditionalDecision>[1],
): PolicyDecision {
  return createStatefulAppsConditionalDecision(
    statefulAppsAppCreatePermission,
    condition,
  );
}

// Starting a backend takes seconds on a busy machine.
jest.setTimeout(60_000);

describe('CreationAccess', () => {
  let decisions: Record<string, PolicyDecision>;
  let creator: Awaited<ReturnType<typeof startCreationService>>;

  async function start(config?: any) {
    decisions = {};
    creator = await startCreationService({
      config,
      decide: permission =>
        decisions[permission] ?? { result: AuthorizeResult.ALLOW },
    });
  }

  afterEach(() => creator.stop());

  /** The HTTP status of each request. */
  async function statuses(): Promise<Record<string, number>> {
    const { plugin, create, preflight, remove } = creator;
    return {
      preflight: (await preflight(nginxRequest())).status,
      create: (await create(nginxRequest())).status,
      dryRun: (await create(nginxRequest(), true)).status,
      delete: (await remove('web', KEEP)).status,
      members: (await request(plugin.url).get(MEMBERS)).status,
      voters: (await request(plugin.url).get(VOTERS)).status,
    };
  }

  const ALL_REFUSED = {
    preflight: 403,
    create: 403,
    dryRun: 403,
    delete: 403,
    members: 403,
    voters: 403,
  };

  it.each([
    ['disabled', { permission: { enabled: true } }, /create\.enabled/],
    [
      'without the permission framework',
      { statefulApps: { create: CREATE } },
      /Set permission\.enabled to true/,
    ],
    [
      'with the permission framework off',
      {
        permission: { enabled: false },
        statefulApps: { create: CREATE },
      },
      /Set permission\.enabled to true/,
    ],
  ])(
    'refuses everyone if it is %s, and gives the reason',
    async (_, config, why) => {
      await start(config);
      expect(await statuses()).toEqual(ALL_REFUSED);
      const { body } = await creator.create(nginxRequest());
      expect(body.error.message).toMatch(why);
      const options = await creator.ask(
        'GET',
        '/create/options',
        '/create/options',
      );
      expect(options.body).toEqual({
        clusters: [],
        message: expect.stringMatching(why),
      });
      expect(creator.cluster.writes).toEqual([]);
    },
  );

  it('refuses users whom the policy denies, and names the permission', async () => {
    await start();
    const denied: PolicyDecision = { result: AuthorizeResult.DENY };
    decisions['stateful-apps.app.create'] = denied;
    const created = await creator.create(nginxRequest());
    expect(created.status).toBe(403);
    expect(created.body.error.message).toMatch(
      /cannot create course\/web on one.*stateful-apps\.app\.create/,
    );
    decisions['stateful-apps.app.delete'] = denied;
    const deleted = await creator.remove('web', KEEP);
    expect(deleted.status).toBe(403);
    expect(deleted.body.error.message).toMatch(/stateful-apps\.app\.delete/);
    expect(creator.cluster.writes).toEqual([]);
  });

  it("decides by cluster and namespace, including for the form's choices", async () => {
    await start();
    const offered = async () => {
      const { body } = await creator.ask(
        'GET',
        '/create/options',
        '/create/options',
      );
      return body;
    };
    expect(await offered()).toEqual({
      clusters: [
        {
          name: 'one',
          namespaces: [
            { name: 'course', exists: true },
            { name: 'lab', exists: false },
          ],
          schedulableNodes: 3,
          storageClasses: [],
        },
      ],
    });
    decisions['stateful-apps.app.create'] = onlyHere({
      allOf: [
        inCluster({ clusters: ['one'] }),
        inNamespace({ namespaces: ['lab'] }),
      ],
    });
    expect((await offered()).clusters[0].namespaces).toEqual([
      { name: 'lab', exists: false },
    ]);
    expect((await creator.create(nginxRequest())).status).toBe(403);
    const { ref, ...rest } = nginxRequest();
    const inLab = { ...rest, ref: { ...ref, namespace: 'lab' } };
    expect((await creator.create(inLab)).body.outcome).toBe('done');
    decisions['stateful-apps.app.create'] = onlyHere(
      isEntityOwner({ claims: ['group:default/us'] }),
    );
    expect(await offered()).toEqual({
      clusters: [],
      message: expect.stringMatching(
        /stateful-apps\.app\.create .*covers none/,
      ),
    });
  });

  it("warns in the preflight and the creation if the caller cannot read the owner's apps", async () => {
    await start();
    decisions['stateful-apps.app.read'] = createStatefulAppsConditionalDecision(
      statefulAppsAppReadPermission,
      isEntityOwner({ claims: ['group:default/us'] }),
    );
    const warningsFor = async (owner: string) => {
      const asked = {
        ...nginxRequest(),
        entityRef: 'component:default/web',
        entity: { owner },
      };
      const before = await creator.preflight(asked);
      const tried = await creator.create(asked, true);
      return [before.body, tried.body.preflight].map(({ findings }) =>
        findings.filter(
          ({ check, level }: any) => check === 'entity' && level !== 'pass',
        ),
      );
    };
    expect(await warningsFor('group:default/us')).toEqual([[], []]);
    const warned = [
      expect.objectContaining({
        level: 'warning',
        sentence: expect.stringMatching(
          /default\/them owns the app, you lack permission to view it/,
        ),
      }),
    ];
    expect(await warningsFor('group:default/them')).toEqual([warned, warned]);
  });

  it('does nothing outside the configured namespaces, regardless of the policy', async () => {
    await start();
    const outside = '/apps/one/kube-system/consul';
    for (const path of [`${outside}/deletion`, '/apps/two/course/x/deletion']) {
      const { status, body } = await request(creator.plugin.url)
        .post(path)
        .send(KEEP);
      expect(status).toBe(403);
      expect(body.error.message).toMatch(/statefulApps\.create\.clusters/);
    }
    for (const question of ['consul-members', 'consul-voters']) {
      const { status } = await request(creator.plugin.url).get(
        `${outside}/${question}`,
      );
      expect(status).toBe(403);
    }
    const { ref, ...rest } = nginxRequest();
    const asked = { ...rest, ref: { ...ref, namespace: 'kube-system' } };
    expect((await creator.create(asked)).body.outcome).toBe('refused');
    expect(creator.cluster.writes).toEqual([]);
    expect(creator.cluster.commands).toEqual([]);
  });

  it('refuses services, regardless of the policy', async () => {
    await start();
    const authorization = mockCredentials.service.header({
      onBehalfOf: mockCredentials.service('plugin:scaffolder'),
      targetPluginId: 'stateful-apps',
    });
    for (const path of ['/create', '/create/preflight']) {
      const { status } = await request(creator.plugin.url)
        .post(path)
        .set({ authorization })
        .send(nginxRequest());
      expect(status).toBe(403);
    }
    expect(creator.cluster.writes).toEqual([]);
  });

  it('refuses requests without credentials', async () => {
    await start();
    const authorization = mockCredentials.none.header();
    const { status } = await request(creator.plugin.url)
      .post('/create')
      .set({ authorization })
      .send(nginxRequest());
    expect(status).toBe(401);
  });
});
