import { mockCredentials } from '@backstage/backend-test-utils';
import { Entity } from '@backstage/catalog-model';
import {
  AuthorizeResult,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import { statefulAppsAppReadPermission } from '@stateful-apps/backstage-plugin-common';
import {
  createStatefulAppsConditionalDecision,
  statefulAppsConditions,
} from '@stateful-apps/backstage-plugin-node';
import request from 'supertest';
import { consulRequest, nginxRequest } from '../__testUtils__/createRequests';
import { rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { startCreationService } from '../__testUtils__/startCreationService';

const TEAM = 'group:default/team';
const OTHERS = 'group:default/others';
const CREATED_BY = 'stateful-apps.io/created-by';
const EXPECTED_OWNER = 'stateful-apps.io/expected-owner';
const entityRef = 'component:default/consul';
const original = { ...consulRequest(), entityRef, entity: { owner: TEAM } };
const changed = { ...original, entity: { owner: TEAM, title: 'Changed' } };

const NAME_TAKEN = [
  {
    check: 'names',
    level: 'refusal',
    sentence: 'The name consul is taken in namespace course.',
    next: 'Choose another name.',
  },
];

// Starting a backend takes seconds on a busy machine.
jest.setTimeout(60_000);

let creator: Awaited<ReturnType<typeof startCreationService>>;
let claims: string[];
let readsAll: boolean;

/** Everybody may create. Owners may read and delete. */
async function start(options: Parameters<typeof startCreationService>[0] = {}) {
  claims = [];
  readsAll = false;
  const decide = (permission: string): PolicyDecision =>
    permission.endsWith('.create') || (readsAll && permission.endsWith('.read'))
      ? { result: AuthorizeResult.ALLOW }
      : createStatefulAppsConditionalDecision(
          statefulAppsAppReadPermission,
          statefulAppsConditions.isEntityOwner({ claims }),
        );
  creator = await startCreationService({ ...options, decide });
}

async function createAs(user: string, group: string, app: object) {
  claims = [group];
  const authorization = mockCredentials.user.header(`user:default/${user}`);
  const { body } = await request(creator.plugin.url)
    .post('/create')
    .set({ authorization })
    .send(app);
  return body;
}

const statefulSet = () =>
  creator.cluster.find('statefulsets', 'consul', 'course');

async function expectNameTaken(app: object) {
  const before = structuredClone([...creator.cluster.objects]);
  const { outcome, preflight } = await createAs('other', OTHERS, app);
  expect(outcome).toBe('refused');
  expect(preflight.findings).toEqual(NAME_TAKEN);
  expect([...creator.cluster.objects]).toEqual(before);
}

afterEach(() => creator.stop());

describe('creating an app whose name is in use', () => {
  it('links to it with `ifExists: refuse`, for users who may read it', async () => {
    await start();
    await createAs('creator', OTHERS, original);
    const refusing = { ...changed, ifExists: 'refuse' };
    await expectNameTaken(refusing);
    readsAll = true;
    const { preflight } = await createAs('other', OTHERS, refusing);
    expect(preflight.findings).toMatchObject([
      { level: 'refusal', page: expect.stringContaining('course/consul') },
    ]);
  });

  it('changes it for its creator and its owners only', async () => {
    await start();
    await createAs('creator', OTHERS, original);
    await expectNameTaken(changed);
    await expectNameTaken(consulRequest());
    expect((await creator.preflight(changed)).body.findings).toEqual(
      NAME_TAKEN,
    );

    readsAll = true;
    const { preflight } = await createAs('other', OTHERS, changed);
    expect(preflight.allowed).toBe(false);
    expect(preflight.findings[0].sentence).toMatch(/stateful-apps.app.delete/);

    const rerun = await createAs('creator', OTHERS, original);
    expect(new Set(rerun.changes.map((it: any) => it.change))).toEqual(
      new Set(['unchanged']),
    );
    expect((await createAs('owner', TEAM, changed)).outcome).toBe('done');
    expect((await createAs('creator', OTHERS, original)).outcome).toBe('done');
    expect(statefulSet().metadata.annotations[CREATED_BY]).toBe(
      'user:default/creator',
    );
  });

  it('finds the creator of an app without the annotation in the timeline', async () => {
    await start();
    await createAs('creator', OTHERS, original);
    const { metadata } = statefulSet();
    delete metadata.annotations[CREATED_BY];
    // The entry is about an earlier StatefulSet.
    metadata.creationTimestamp = '2026-11-23T10:00:00Z';
    expect((await createAs('creator', OTHERS, changed)).outcome).toBe(
      'refused',
    );
    metadata.creationTimestamp = '2026-11-22T10:00:00Z';
    await expectNameTaken(changed);
    expect((await createAs('creator', OTHERS, changed)).outcome).toBe('done');
  });

  it('lets the creator finish an interrupted creation', async () => {
    await start();
    await createAs('creator', OTHERS, original);
    creator.cluster.objects.delete('statefulsets course/consul');
    await expectNameTaken(original);
    expect((await createAs('creator', OTHERS, original)).outcome).toBe('done');
  });

  it('gives kept Secrets and PVCs to their owners only', async () => {
    await start();
    await createAs('creator', TEAM, original);
    const { labels, annotations } = statefulSet().metadata;
    await creator.remove('consul', {
      deleteClaims: false,
      deleteData: true,
      deleteSecrets: false,
    });
    const withoutSecrets = { ...nginxRequest(), ref: original.ref };
    await expectNameTaken(original);
    await expectNameTaken(withoutSecrets);

    claims = [TEAM];
    await creator.remove('consul', {
      deleteClaims: false,
      deleteData: true,
      deleteSecrets: true,
    });
    creator.cluster.put('persistentvolumeclaims', {
      kind: 'PersistentVolumeClaim',
      metadata: {
        name: 'data-consul-0',
        namespace: 'course',
        labels,
        annotations,
      },
    });
    await expectNameTaken(original);
    expect((await createAs('owner', TEAM, original)).outcome).toBe('done');
  });

  it('does not say what manages a foreign object', async () => {
    await start();
    const labels = { 'app.kubernetes.io/managed-by': 'Helm' };
    creator.cluster.put('statefulsets', rawStatefulSet('consul', { labels }));
    const { body } = await creator.preflight(original);
    expect(body.findings).toEqual(NAME_TAKEN);
  });
});

describe('an app that names an entity before the catalog has it', () => {
  function component(name: string, owner: string, origin: string): Entity {
    return {
      apiVersion: 'backstage.io/v1alpha1',
      kind: 'Component',
      metadata: {
        namespace: 'default',
        name,
        annotations: { 'backstage.io/managed-by-origin-location': origin },
      },
      relations: [{ type: 'ownedBy', targetRef: owner }],
    };
  }

  async function watch(name: string, annotations: object, createdAt?: string) {
    const set: any = rawStatefulSet(name, { annotations: { ...annotations } });
    if (createdAt) set.metadata.creationTimestamp = createdAt;
    creator.gateway.put('statefulsets', set);
    creator.gateway.put('pods', rawPod(name, 0));
    readsAll = true;
    await creator.plugin.ready(`/apps/one/course/${name}`);
    readsAll = false;
  }

  async function mayRead(group: string, name: string): Promise<boolean> {
    claims = [group];
    const path = `/apps/one/course/${name}`;
    return (await request(creator.plugin.url).get(path)).status === 200;
  }

  const link = { 'stateful-apps.io/entity': entityRef };

  it('does not go to the owner of a later app that describes the entity', async () => {
    const origin = 'stateful-apps:one/course/decoy';
    await start({ entities: [component('consul', OTHERS, origin)] });
    await watch('older', link, '2026-01-01T00:00:00Z');
    await watch('decoy', {}, '2026-01-02T00:00:00Z');
    await watch('newer', link, '2026-01-03T00:00:00Z');
    expect(await mayRead(OTHERS, 'older')).toBe(false);
    expect(await mayRead(OTHERS, 'newer')).toBe(true);
  });

  it('goes to the expected owner, no matter who registers the entity', async () => {
    const origin = 'url:https://example.com/catalog-info.yaml';
    await start({ entities: [component('consul', OTHERS, origin)] });
    await watch('consul', { ...link, [EXPECTED_OWNER]: ' team ' });
    expect(await mayRead(OTHERS, 'consul')).toBe(false);
    expect(await mayRead(TEAM, 'consul')).toBe(true);
  });

  it('records the expected owner once, and keeps others from describing the entity', async () => {
    await start();
    const app = { ...consulRequest(), entityRef, expectedOwner: TEAM };
    await createAs('creator', TEAM, app);
    await createAs('creator', TEAM, { ...app, expectedOwner: OTHERS });
    const { annotations } = statefulSet().metadata;
    expect(annotations[EXPECTED_OWNER]).toBe(TEAM);

    await watch('consul', annotations);
    const decoy = { ...nginxRequest(), entityRef, entity: { owner: OTHERS } };
    expect((await createAs('other', OTHERS, decoy)).outcome).toBe('refused');
    const sibling = { ...decoy, entity: { owner: TEAM } };
    expect((await createAs('owner', TEAM, sibling)).outcome).toBe('done');
  });

  it('does not name the owner of an entity to those who may not read its apps', async () => {
    const origin = 'stateful-apps:one/lab/hidden';
    await start({ entities: [component('consul', TEAM, origin)] });
    for (const entity of [undefined, { owner: OTHERS }]) {
      claims = [OTHERS];
      const { text } = await creator.preflight({ ...original, entity });
      expect(text).toContain(entityRef);
      expect(text).not.toMatch(/default\/team|hidden/);
    }
  });
});

describe('statefulApps.create.allowedImages', () => {
  it('refuses other images, also those of init containers', async () => {
    const clusters = [{ name: 'one', namespaces: ['course'] }];
    const create = { enabled: true, clusters, allowedImages: ['nginx:*'] };
    await start({
      config: { permission: { enabled: true }, statefulApps: { create } },
    });
    const refused = async (options: object) => {
      const { body } = await creator.preflight(nginxRequest(options));
      return body.findings
        .filter((it: any) => it.check === 'image' && it.level === 'refusal')
        .map((it: any) => it.sentence.split(' ')[2]);
    };
    expect(await refused({})).toEqual([]);
    expect(await refused({ image: 'other:1' })).toEqual(['other:1']);
    const html = {
      source: 'git',
      repository: 'https://example.com/pages.git',
      ref: 'main',
      image: 'alpine/git:1',
    };
    expect(await refused({ html })).toEqual(['alpine/git:1']);
    const app = nginxRequest({ image: 'other:1' });
    expect((await createAs('creator', TEAM, app)).outcome).toBe('refused');
  });
});
