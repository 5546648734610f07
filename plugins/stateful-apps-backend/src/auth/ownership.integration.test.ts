import {
  AuthorizeResult,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import {
  CreateAppRequest,
  statefulAppsAppDeletePermission,
  statefulAppsAppReadPermission,
} from '@stateful-apps/backstage-plugin-common';
import {
  createStatefulAppsConditionalDecision,
  statefulAppsConditions,
} from '@stateful-apps/backstage-plugin-node';
import request from 'supertest';
import { consulRequest } from '../__testUtils__/createRequests';
import { rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { startCreationService } from '../__testUtils__/startCreationService';

const TEAM = 'group:default/team';
const entityRef = 'component:default/consul';
const ALL = { deleteClaims: true, deleteSecrets: true };

// Starting a backend takes seconds on a busy host.
jest.setTimeout(60_000);

describe('the owner of an app that was created here', () => {
  let claims: string[];
  let creator: Awaited<ReturnType<typeof startCreationService>>;

  function decide(permission: string): PolicyDecision {
    const condition = statefulAppsConditions.isEntityOwner({ claims });
    switch (permission) {
      case statefulAppsAppReadPermission.name:
        return createStatefulAppsConditionalDecision(
          statefulAppsAppReadPermission,
          condition,
        );
      case statefulAppsAppDeletePermission.name:
        return createStatefulAppsConditionalDecision(
          statefulAppsAppDeletePermission,
          condition,
        );
      default:
        return { result: AuthorizeResult.ALLOW };
    }
  }

  beforeEach(async () => {
    claims = [TEAM];
    creator = await startCreationService({ decide });
  });

  afterEach(() => creator.stop());

  const asked: CreateAppRequest = {
    ...consulRequest(),
    entityRef,
    entity: { owner: TEAM },
  };

  function read(namespace: string) {
    return request(creator.plugin.url).get(`/apps/one/${namespace}/consul`);
  }

  it('may read it before the catalog has its component, but only where apps are created', async () => {
    for (const namespace of ['course', 'elsewhere']) {
      creator.gateway.put(
        'statefulsets',
        rawStatefulSet('consul', {
          namespace,
          labels: { 'app.kubernetes.io/managed-by': 'stateful-apps' },
          annotations: {
            'stateful-apps.io/entity': entityRef,
            'stateful-apps.io/catalog-info': JSON.stringify({ owner: TEAM }),
          },
        }),
      );
      creator.gateway.put('pods', rawPod('consul', 0, { namespace }));
    }
    while ((await read('course')).status !== 200) {
      await creator.clock.advance(100);
    }
    expect((await read('elsewhere')).status).toBe(403);
    claims = ['user:default/mallory'];
    expect((await read('course')).status).toBe(403);
  });

  it('alone may delete the objects that remain after its StatefulSet', async () => {
    const { cluster, remove } = creator;
    await creator.create(asked);
    cluster.objects.delete('statefulsets course/consul');
    claims = ['user:default/mallory'];
    expect((await remove('consul', ALL)).status).toBe(403);
    claims = [TEAM];
    const { status, body } = await remove('consul', ALL);
    expect(status).toBe(200);
    expect(body.outcome).toBe('done');
    expect([...cluster.objects.keys()]).toEqual(['namespaces /course']);
  });

  it('loses ownership once someone else adds to the remaining objects', async () => {
    await creator.create(asked);
    creator.cluster.objects.delete('statefulsets course/consul');
    creator.cluster.put('configmaps', {
      kind: 'ConfigMap',
      metadata: {
        name: 'mine',
        namespace: 'course',
        labels: {
          'app.kubernetes.io/managed-by': 'stateful-apps',
          'app.kubernetes.io/instance': 'consul',
        },
        annotations: {
          'stateful-apps.io/entity': entityRef,
          'stateful-apps.io/owner': 'user:default/mallory',
        },
      },
    });
    for (const claim of [TEAM, 'user:default/mallory']) {
      claims = [claim];
      expect((await creator.remove('consul', ALL)).status).toBe(403);
    }
  });
});
