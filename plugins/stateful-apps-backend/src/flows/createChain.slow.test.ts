import {
  AppView,
  CreateAppRequest,
  CreateAppResult,
} from '@stateful-apps/backstage-plugin-common';
import { PracticeCluster, startPracticeCluster } from 'practice-cluster';
import request from 'supertest';
import { consulRequest, nginxRequest } from '../__testUtils__/createRequests';
import { expectDescribed } from '../__testUtils__/openApi';
import { startChain } from '../__testUtils__/startChain';

const MEMBERS = '/apps/{cluster}/{namespace}/{name}/consul-members';
const VOTERS = '/apps/{cluster}/{namespace}/{name}/consul-voters';
const DELETION = '/apps/{cluster}/{namespace}/{name}/deletion';

// Real HTTP all the way to the practice cluster, which runs in this process.
jest.setTimeout(120_000);

/** A request for the practice cluster, with another app name. */
function at(
  namespace: string,
  name: string,
  asked: CreateAppRequest,
): CreateAppRequest {
  return { ...asked, ref: { cluster: 'practice', namespace, name } };
}

describe('from the form to the cluster', () => {
  let cluster: PracticeCluster;
  let chain: Awaited<ReturnType<typeof startChain>>;

  async function create(
    asked: CreateAppRequest,
    dryRun = false,
  ): Promise<CreateAppResult> {
    const { status, body } = await request(chain.url)
      .post(`/create?dryRun=${dryRun}`)
      .send(asked);
    expectDescribed('POST /create', status, body);
    return body;
  }

  async function remove(name: string, choices: object) {
    const { status, body } = await request(chain.url)
      .post(`/apps/practice/course/${name}/deletion`)
      .send(choices);
    expectDescribed(`POST ${DELETION}`, status, body);
    return body;
  }

  /** Waits until the app's view meets the condition. */
  async function until(
    path: string,
    matches: (view: AppView) => boolean,
  ): Promise<AppView> {
    for (;;) {
      const { status, body } = await request(chain.url).get(path);
      if (status === 200 && matches(body)) return body;
      await new Promise(resolve => setTimeout(resolve, 50));
    }
  }

  function namesOf(resource: string, namespace: string): string[] {
    return cluster.store
      .list(resource, namespace)
      .map(({ metadata }) => metadata.name);
  }

  beforeAll(async () => {
    cluster = await startPracticeCluster({ speed: 20 });
    chain = await startChain(cluster, { useAppSecrets: true });
  });

  afterAll(async () => {
    await chain.stop();
    await cluster.close();
  });

  it('creates a Consul cluster with gossip encryption, TLS and ACLs', async () => {
    const asked = at('course', 'safe', consulRequest());
    const tried = await create(asked, true);
    expect(tried.failure).toBeUndefined();
    expect(tried.notes).toEqual([
      expect.stringMatching(/RoleBinding course\/safe until its Role exists/),
    ]);
    expect(namesOf('secrets', 'course')).not.toContain('safe-ca');

    const done = await create(asked);
    expect(done.failure).toBeUndefined();
    expect(done.outcome).toBe('done');
    expect(tried.changes.map(it => it.object)).toEqual(
      done.changes.map(it => it.object),
    );

    await until(
      '/apps/practice/course/safe',
      it =>
        it.identities.length === 3 &&
        it.identities.every(({ pod }) => pod?.ready === true),
    );
    const alive = async () => {
      const members = await request(chain.url).get(
        '/apps/practice/course/safe/consul-members',
      );
      expectDescribed(MEMBERS, members.status, members.body);
      return members;
    };
    let members = await alive();
    // Servers that started at the same time retry joining after 30 s.
    while (members.body.text?.match(/ alive /g)?.length !== 3) {
      members = await alive();
    }
    // Any pod can be the first to answer, because a server fails until it knows
    // the tokens.
    expect(members.body.pod).toMatch(/^safe-[012]$/);
    const names = ['safe-0', 'safe-1', 'safe-2'];
    for (const name of names) expect(members.body.text).toContain(name);

    let voters: string[] = [];
    // The voters are unknown until there is a leader.
    while (voters.length !== names.length) {
      const { status, body } = await request(chain.url).get(
        '/apps/practice/course/safe/consul-voters',
      );
      expectDescribed(VOTERS, status, body);
      voters = body.voters ?? [];
    }
    expect(voters.sort()).toEqual(names);
  });

  it('changes nothing on a repeated request', async () => {
    const asked = at('course', 'safe', consulRequest());
    const versions = () =>
      ['secrets', 'services', 'statefulsets', 'roles'].map(resource =>
        cluster.store
          .list(resource, 'course')
          .map(it => [it.metadata.uid, it.metadata.generation, it.data]),
      );
    const before = versions();
    const { outcome, changes } = await create(asked);
    expect(outcome).toBe('done');
    expect(changes.filter(it => it.change !== 'unchanged')).toEqual([]);
    expect(versions()).toEqual(before);
  });

  it('generates one set of keys for two concurrent requests', async () => {
    const asked = at('course', 'twice', consulRequest());
    const other = await startChain(cluster, { useAppSecrets: true });
    const [one, two] = await Promise.all([
      request(chain.url).post('/create').send(asked),
      request(other.url).post('/create').send(asked),
    ]);
    await other.stop();
    expect([one.body.failure, two.body.failure]).toEqual([
      undefined,
      undefined,
    ]);
    const gossip = [...one.body.changes, ...two.body.changes].filter(
      ({ object }: any) => object.name === 'twice-gossip',
    );
    expect(gossip.map(({ change }: any) => change).sort()).toEqual([
      'created',
      'unchanged',
    ]);
    expect((await create(asked)).changes.map(it => it.change)).not.toContain(
      'changed',
    );
  });

  it('creates an allowed namespace, after a dry run that could not', async () => {
    const asked = at('lab', 'web', nginxRequest());
    const tried = await create(asked, true);
    expect(tried.notes.join()).toMatch(/lab does not exist yet/);
    expect(cluster.store.get('namespaces', undefined, 'lab')).toBeUndefined();
    const done = await create(asked);
    expect(done.failure).toBeUndefined();
    expect(done.outcome).toBe('done');
    await until(
      '/apps/practice/lab/web',
      it =>
        it.identities.length === 2 &&
        it.identities.every(({ pod }) => pod?.ready === true),
    );
  });

  it('checks admission with the permissions of the practice user', async () => {
    const { preflight } = await create(
      at('course', 'admitted', nginxRequest()),
      true,
    );
    const levels = preflight.findings
      .filter(it => it.check === 'admission')
      .map(it => it.level);
    expect(new Set(levels)).toEqual(new Set(['pass']));
  });

  it('does not touch an app that this plugin did not create', async () => {
    const before = cluster.store.get('statefulsets', 'course', 'consul');
    const asked = at('course', 'consul', consulRequest());
    const { outcome, preflight } = await create(asked);
    expect(outcome).toBe('refused');
    expect(preflight.findings.map(it => it.sentence).join()).toMatch(
      /StatefulSet course\/consul/,
    );
    const removed = await remove('consul', {
      deleteClaims: true,
      deleteSecrets: true,
    });
    expect(removed.outcome).toBe('failed');
    expect(cluster.store.get('statefulsets', 'course', 'consul')).toBe(before);
  });

  it('refuses a foreign Secret before anything is written', async () => {
    cluster.store.create('secrets', {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'late-acl', namespace: 'course' } as any,
      data: {},
    });
    const { outcome, preflight, changes } = await create(
      at('course', 'late', consulRequest()),
    );
    expect({ outcome, changes }).toEqual({ outcome: 'refused', changes: [] });
    expect(preflight.findings).toContainEqual(
      expect.objectContaining({ check: 'secrets', level: 'refusal' }),
    );
    expect(namesOf('services', 'course')).not.toContain('late');
  });

  it('lets pods terminate gracefully, and keeps what the request does not delete', async () => {
    const ending = new Map<string, number | undefined>();
    const ended = new Set<string>();
    const unsubscribe = cluster.store.subscribe(
      ({ type, object }, resource) => {
        const { name, deletionTimestamp } = object.metadata;
        if (resource !== 'pods' || !name.startsWith('safe-')) return;
        if (type === 'DELETED') ended.add(name);
        else if (deletionTimestamp) {
          ending.set(name, object.metadata.deletionGracePeriodSeconds);
        }
      },
    );
    const body = await remove('safe', {
      deleteClaims: false,
      deleteData: true,
      deleteSecrets: false,
    });
    expect(body.outcome).toBe('done');
    while (ended.size < 3) await new Promise(go => setTimeout(go, 50));
    unsubscribe();
    expect([...ending].sort()).toEqual([
      ['safe-0', 30],
      ['safe-1', 30],
      ['safe-2', 30],
    ]);
    expect(namesOf('secrets', 'course')).toContain('safe-gossip');
    expect(namesOf('services', 'course')).not.toContain('safe');
  });
});
