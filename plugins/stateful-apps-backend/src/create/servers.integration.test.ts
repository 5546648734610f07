import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import {
  buildApp,
  ConsulOptions,
  CreateAppResult,
  HealthState,
} from '@stateful-apps/backstage-plugin-common';
import {
  projectObject,
  setOf,
} from '@stateful-apps/backstage-plugin-common/internal';
import { loadFixture } from '@stateful-apps/engine/testUtils';
import { webcrypto } from 'crypto';
import { consulRequest } from '../__testUtils__/createRequests';
import { FakeCreateGateway } from '../__testUtils__/FakeCreateGateway';
import { makeView } from '../__testUtils__/makeView';
import { AppRecord } from '../status/AppStore';
import { AppCreationService } from './AppCreationService';

const NEWER = { resources: { limits: { memory: '1Gi' } } };
const HEALTHY = loadFixture('consul-persistent-healthy');
// The recording does not show that its servers leave on shutdown, as created ones do.
const { app, terminationGracePeriodSeconds } = projectObject('statefulsets', {
  ...setOf(buildApp(consulRequest())),
  metadata: { name: 'consul', namespace: 'course', uid: 'created' },
});
HEALTHY.statefulSet.app.consul = app.consul;
Object.assign(HEALTHY.statefulSet, { terminationGracePeriodSeconds });

describe('changing an existing Consul cluster', () => {
  let cluster: FakeCreateGateway;
  let state: HealthState;
  let observed: typeof HEALTHY | undefined;
  let creator: AppCreationService;
  /** The resource whose watch has just broken. */
  let reconnecting: string | undefined;

  const watcher = {
    freshness: ({ ignoreReconnects }) =>
      [
        'pods',
        'statefulsets',
        'nodes',
        'storageclasses',
        'persistentvolumeclaims',
        'services',
        'poddisruptionbudgets',
      ].map(resource => ({
        resource,
        state: resourceState(resource, ignoreReconnects),
      })),
  };

  function resourceState(resource, ignoreReconnects) {
    if (resource !== 'pods' && resource !== 'statefulsets') return 'loading';
    return resource === reconnecting && !ignoreReconnects ? 'stale' : 'live';
  }

  beforeEach(() => {
    cluster = new FakeCreateGateway('course');
    state = 'healthy';
    observed = HEALTHY;
    reconnecting = undefined;
    creator = new AppCreationService({
      inputs: { inputsOf: () => observed },
      gateway: cluster,
      fleet: {
        clusters: () =>
          new Map([['one', { cluster: { name: 'one' }, watcher }]]),
        listed: () => true,
      },
      settings: {
        clusters: new Map([
          [
            'one',
            {
              namespaces: ['course'],
              createNamespaces: false,
              useAppSecrets: true,
            },
          ],
        ]),
      },
      crypto: webcrypto as Crypto,
      clock: { now: () => Date.parse('2026-11-22T09:00:00Z') },
      store: {
        get: () => {
          const view = makeView({ state });
          return { view, assessed: view } as AppRecord;
        },
      },
      catalog: catalogServiceMock(),
      auth: mockServices.auth(),
    });
  });

  function create(options: Partial<ConsulOptions>): Promise<CreateAppResult> {
    const request = consulRequest(options);
    const asked = { ...request, kind: 'consul' as const, read: () => request };
    return creator.create(
      { ...asked, dryRun: false },
      { credentials: mockCredentials.user() },
    );
  }

  function existingSet() {
    return cluster.find('statefulsets', 'consul', 'course');
  }

  /** Sets the status as the StatefulSet controller does. */
  function setReady(readyReplicas: number): void {
    const { metadata, ...set } = existingSet();
    const { resourceVersion, ...kept } = metadata;
    cluster.put('statefulsets', {
      ...set,
      metadata: { ...kept, uid: HEALTHY.statefulSet.uid },
      status: { readyReplicas },
    });
  }

  it('replaces its servers while all are ready', async () => {
    await create({});
    setReady(3);
    const { outcome, changes } = await create(NEWER);
    expect(outcome).toBe('done');
    expect(changes.at(-1)).toMatchObject({ change: 'changed' });
    expect(existingSet().spec.template.spec.containers[0]).toMatchObject(NEWER);
  });

  it('refuses changes unless it is known to be healthy', async () => {
    await create({});
    setReady(2);
    expect((await create(NEWER)).outcome).toBe('refused');
    setReady(3);
    observed = undefined;
    expect((await create(NEWER)).outcome).toBe('refused');
    observed = HEALTHY;
    state = 'unknown';
    expect((await create(NEWER)).outcome).toBe('refused');
    expect((await create({})).outcome).toBe('done');
  });

  it.each(['pods', 'statefulsets'])(
    'refuses changes while the watch of %s reconnects, although the status is healthy',
    async resource => {
      await create({});
      setReady(3);
      reconnecting = resource;
      expect((await create(NEWER)).outcome).toBe('refused');
      reconnecting = undefined;
      expect((await create(NEWER)).outcome).toBe('done');
    },
  );

  it('repeats the preflight if only the status changes before the write', async () => {
    await create({});
    setReady(3);
    for (const [key, { kind }] of cluster.objects)
      if (kind === 'ServiceAccount') cluster.objects.delete(key);
    cluster.onWrite = async ({ resource, dryRun }) => {
      if (resource !== 'serviceaccounts' || dryRun) return;
      cluster.onWrite = async () => {};
      setReady(3);
    };
    const { outcome, changes } = await create(NEWER);
    expect(outcome).toBe('done');
    expect(
      changes
        .filter(it => it.change !== 'unchanged')
        .map(it => [it.object.kind, it.change]),
    ).toEqual([
      ['ServiceAccount', 'created'],
      ['StatefulSet', 'changed'],
    ]);
    expect(existingSet().spec.template.spec.containers[0]).toMatchObject(NEWER);
  });

  it('gives up if the StatefulSet keeps changing', async () => {
    await create({});
    setReady(3);
    cluster.onWrite = async ({ resource, dryRun }) => {
      if (resource === 'serviceaccounts' && !dryRun) setReady(3);
    };
    expect((await create(NEWER)).failure?.message).toMatch(
      /has changed since the preflight/,
    );
  });

  it('leaves the StatefulSet as it is when a server goes down before it is written', async () => {
    await create({});
    setReady(3);
    cluster.onWrite = async ({ resource, dryRun }) => {
      if (resource === 'serviceaccounts' && !dryRun) setReady(2);
    };
    const { outcome, failure } = await create(NEWER);
    expect(outcome).toBe('failed');
    expect(failure).toMatchObject({
      object: { kind: 'StatefulSet' },
      message: expect.stringMatching(
        /has changed since the preflight.* may have gone down/,
      ),
    });
    expect(
      existingSet().spec.template.spec.containers[0].resources,
    ).not.toHaveProperty('limits');
  });
});
