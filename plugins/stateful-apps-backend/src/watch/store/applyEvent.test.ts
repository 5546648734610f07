import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import {
  FactsByResource,
  projectObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import { pod, statefulSet } from '../../gateway/__testUtils__/objects';
import { StoreEvent } from '../types';
import { applyEvent } from './applyEvent';
import { DefaultClusterStore } from './DefaultClusterStore';

type Raw = { metadata: Record<string, unknown>; [field: string]: unknown };

describe('applyEvent', () => {
  let store: DefaultClusterStore;
  let version: number;

  beforeEach(() => {
    store = new DefaultClusterStore();
    version = 100;
    put('statefulsets', statefulSet('web'));
    put('statefulsets', statefulSet('db'));
    put('pods', pod('web', 0));
  });

  function facts<R extends ResourceName>(
    resource: R,
    raw: Raw,
  ): FactsByResource[R] {
    version += 1;
    const projected = projectObject(resource, {
      ...raw,
      metadata: { resourceVersion: String(version), ...raw.metadata },
    });
    if (!projected) throw new Error(`No facts of ${JSON.stringify(raw)}`);
    return projected;
  }

  function put(resource: ResourceName, raw: Raw): string[] {
    return [
      ...applyEvent(store, {
        type: 'upsert',
        resource,
        facts: facts(resource, raw),
      } as StoreEvent),
    ].sort();
  }

  const remove = (resource: ResourceName, uid: string) => [
    ...applyEvent(store, { type: 'delete', resource, uid }),
  ];

  const meta = (name: string, more = {}) => ({
    name,
    namespace: 'course',
    uid: `${name}-uid`,
    ...more,
  });

  it('replaces an object that has the same name but another UID', () => {
    expect(put('pods', pod('web', 0, { uid: 'new' }))).toEqual(['web-uid']);
    expect(store.podsOf('web-uid').map(({ uid }) => uid)).toEqual(['new']);
    expect(store.get('pods', 'web-0-uid')).toBeUndefined();
    expect(store.find('pods', 'web-0', 'course')?.uid).toBe('new');
  });

  it('ignores a late event about the replaced object', () => {
    put('pods', pod('web', 0, { uid: 'new' }));
    expect(remove('pods', 'web-0-uid')).toEqual([]);
    expect(store.find('pods', 'web-0', 'course')?.uid).toBe('new');
  });

  it('keeps the newer of two versions', () => {
    put('pods', pod('web', 0, { phase: 'Failed' }));
    const old = pod('web', 0);
    put('pods', {
      ...old,
      metadata: { ...old.metadata, resourceVersion: '7' },
    });
    expect(store.get('pods', 'web-0-uid')?.phase).toBe('Failed');
  });

  it('reports nothing if no stored field changed', () => {
    expect(put('pods', pod('web', 0))).toEqual([]);
    expect(put('pods', pod('web', 0, { phase: 'Failed' }))).toEqual([
      'web-uid',
    ]);
  });

  it('drops pods that other controllers own, also when they are adopted', () => {
    const orphan = pod('web', 5);
    orphan.metadata.name = 'web-x7k2p';
    delete (orphan.metadata as Record<string, unknown>).ownerReferences;
    expect(put('pods', orphan)).toEqual(['db-uid', 'web-uid']);
    expect(store.podsWithoutOwner('course')).toHaveLength(1);
    const adopted = structuredClone(orphan);
    adopted.metadata.ownerReferences = [
      { kind: 'ReplicaSet', name: 'rs', uid: 'rs', controller: true },
    ];
    put('pods', adopted);
    expect(store.podsWithoutOwner('course')).toEqual([]);
    expect(store.get('pods', 'web-5-uid')).toBeUndefined();
  });

  it("keeps another controller's pod that has a replica's name", () => {
    const adopted = pod('web', 1);
    adopted.metadata.ownerReferences = [
      { kind: 'ReplicaSet', name: 'rs', uid: 'rs', controller: true },
    ];
    expect(put('pods', adopted)).toEqual(['web-uid']);
    expect(store.find('pods', 'web-1', 'course')?.owner?.uid).toBe('rs');
  });

  it('removes what a list did not name, in the namespaces of that list', () => {
    put('pods', pod('web', 1));
    put('pods', pod('web', 0, { namespace: 'other', uid: 'other' }));
    const touched = applyEvent(store, {
      type: 'retain',
      resource: 'pods',
      uids: new Set(['web-1-uid']),
      namespace: 'course',
    });
    expect([...touched]).toEqual(['web-uid']);
    expect([...store.all('pods')].map(({ uid }) => uid).sort()).toEqual([
      'other',
      'web-1-uid',
    ]);
  });

  it('matches a StatefulSet without pods to a PVC that its pod template names', () => {
    const db = statefulSet('db');
    const volumes = [
      { name: 'pages', persistentVolumeClaim: { claimName: 'shared' } },
    ];
    const template = { spec: { containers: [], volumes } };
    put('statefulsets', { ...db, spec: { ...(db.spec as object), template } });
    expect(put('persistentvolumeclaims', { metadata: meta('shared') })).toEqual(
      ['db-uid'],
    );
    expect(remove('persistentvolumeclaims', 'shared-uid')).toEqual(['db-uid']);
  });

  it("finds a StatefulSet's PVCs by their template names, with any ordinal", () => {
    const claim = (name: string) => ({
      metadata: meta(name),
      spec: { accessModes: ['ReadWriteOnce'], volumeName: `pv-${name}` },
      status: { phase: 'Bound' },
    });
    expect(put('persistentvolumeclaims', claim('data-web-9'))).toEqual([
      'web-uid',
    ]);
    expect(put('persistentvolumeclaims', claim('unrelated'))).toEqual([]);
    expect(
      store.claimsNamedAfter(store.get('statefulsets', 'web-uid')!),
    ).toMatchObject([{ name: 'data-web-9' }]);

    // The volume, its attachment, its class and its node all concern the set.
    expect(
      put('persistentvolumes', {
        metadata: { name: 'pv-data-web-9', uid: 'pv-uid' },
        spec: {
          storageClassName: 'fast',
          claimRef: { namespace: 'course', name: 'data-web-9' },
          local: { path: '/x' },
          nodeAffinity: {
            required: {
              nodeSelectorTerms: [
                {
                  matchExpressions: [
                    {
                      key: 'kubernetes.io/hostname',
                      operator: 'In',
                      values: ['node-7'],
                    },
                  ],
                },
              ],
            },
          },
        },
      }),
    ).toEqual(['web-uid']);
    expect(
      put('volumeattachments', {
        metadata: { name: 'va', uid: 'va-uid' },
        spec: {
          attacher: 'x',
          nodeName: 'node-7',
          source: { persistentVolumeName: 'pv-data-web-9' },
        },
        status: { attached: true },
      }),
    ).toEqual(['web-uid']);
    expect(store.attachmentsOf('pv-data-web-9')).toHaveLength(1);
    const node = (name: string, host = name) => ({
      metadata: { name, uid: name, labels: { 'kubernetes.io/hostname': host } },
      status: { conditions: [{ type: 'Ready', status: 'True' }] },
    });
    expect(put('nodes', node('node-7', 'host-7'))).toEqual(['web-uid']);
    expect(put('nodes', node('node-8', 'node-7'))).toEqual(['web-uid']);
    expect(put('nodes', node('node-1'))).toEqual(['web-uid']);
    expect(put('nodes', node('node-2'))).toEqual([]);
    expect(
      put('storageclasses', {
        metadata: { name: 'fast', uid: 'fast' },
        provisioner: 'x',
      }),
    ).toEqual(['db-uid', 'web-uid']);
  });

  it('finds the StatefulSets affected by a Service, EndpointSlice, PodDisruptionBudget or revision', () => {
    expect(
      put('services', { metadata: meta('web'), spec: { clusterIP: 'None' } }),
    ).toEqual(['web-uid']);
    expect(
      put('endpointslices', {
        metadata: meta('web-x', {
          labels: { 'kubernetes.io/service-name': 'web' },
        }),
        endpoints: [],
      }),
    ).toEqual(['web-uid']);
    expect(store.slicesOf('course', 'web')).toHaveLength(1);
    expect(
      put('poddisruptionbudgets', {
        metadata: meta('budget'),
        spec: { selector: { matchLabels: { app: 'db' } } },
        status: { disruptionsAllowed: 1 },
      }),
    ).toEqual(['db-uid']);
    expect(store.budgetsIn('course')).toHaveLength(1);
    expect(
      put('controllerrevisions', {
        metadata: meta('web-1', {
          ownerReferences: [
            {
              kind: 'StatefulSet',
              name: 'web',
              uid: 'web-uid',
              controller: true,
            },
          ],
        }),
        revision: 1,
      }),
    ).toEqual(['web-uid']);
    expect(store.revisionsOf('web-uid')).toHaveLength(1);
  });

  describe('events', () => {
    const event = (id: number, involved: object, seconds = id) => ({
      metadata: meta(`event-${id}`),
      involvedObject: involved,
      type: 'Normal',
      reason: 'Pulled',
      message: 'x',
      lastTimestamp: new Date(seconds * 1000).toISOString(),
    });
    const webPod = { kind: 'Pod', name: 'web-0', uid: 'web-0-uid' };

    it('keeps the newest 200 of each object, oldest first', () => {
      for (let id = 250; id > 0; id -= 1) put('events', event(id, webPod));
      const log = store.eventsAbout('Pod', 'course', 'web-0');
      expect(log).toHaveLength(200);
      expect(log[0].name).toBe('event-51');
      expect(log[199].name).toBe('event-250');
      expect(store.eventsOf('web-0-uid')).toEqual(log);
      expect(store.count('events')).toBe(200);
    });

    it('drops what is three hours older than the newest', () => {
      put('events', event(1, webPod));
      put('events', event(2, webPod, 4 * 3600));
      expect(
        store.eventsAbout('Pod', 'course', 'web-0').map(({ name }) => name),
      ).toEqual(['event-2']);
    });

    it('drops irrelevant events, and reports the StatefulSets that the others affect', () => {
      put('events', event(1, { kind: 'Node', name: 'node-1' }));
      expect(store.count('events')).toBe(0);
      expect(put('events', event(2, webPod))).toEqual(['web-uid']);
      expect(remove('events', 'event-2-uid')).toEqual(['web-uid']);
      expect(store.eventsOf('web-0-uid')).toEqual([]);
    });
  });

  it('is not misled by names that mean something to JavaScript', () => {
    for (const name of ['constructor', '__proto__', 'tostring']) {
      const set = statefulSet(name);
      set.metadata.namespace = 'constructor';
      put('statefulsets', set);
      expect(store.find('statefulsets', name, 'constructor')?.name).toBe(name);
      expect(remove('statefulsets', `${name}-uid`)).toEqual([`${name}-uid`]);
    }
    expect(store.find('pods', 'constructor')).toBeUndefined();
  });
});
