import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  FactsByResource,
} from '@stateful-apps/backstage-plugin-common/internal';
import { planRepair } from '@stateful-apps/engine/operations';
import { loadFixture } from '@stateful-apps/engine/testUtils';
import { DefaultClusterStore } from '../watch/store/DefaultClusterStore';
import { gatherInputs } from './gatherInputs';

/** Gathers the inputs from a store with these objects. */
function gatheredOf(recorded: AppInputs): AppInputs {
  const store = new DefaultClusterStore();
  const put = <R extends ResourceName>(
    resource: R,
    facts: Array<FactsByResource[R]>,
  ) => facts.forEach(each => store.put(resource, each, undefined));
  put('statefulsets', [recorded.statefulSet]);
  put('pods', recorded.pods);
  put('nodes', recorded.nodes);
  put('volumesnapshots', recorded.snapshots?.items ?? []);
  put('persistentvolumes', recorded.persistentVolumes);
  put('persistentvolumeclaims', recorded.claims);
  recorded.events.forEach(it => store.events.add(it));
  return gatherInputs(recorded.statefulSet, {
    ref: recorded.ref,
    store,
    freshness: recorded.freshness,
    clock: { now: () => Date.parse(recorded.now) },
    probes: recorded.probes,
    snapshots: recorded.snapshots && { items: [] },
    usageOf: () => [],
    memory: { history: [] },
    entityRefs: [],
  });
}

describe('gatherInputs', () => {
  const recorded = loadFixture('consul-persistent-healthy');
  const { claims, freshness, persistentVolumes } = recorded;

  it('includes the PersistentVolume of a deleted PVC, so that it is not replaced', () => {
    const inputs = gatheredOf({
      ...recorded,
      claims: claims.filter(({ name }) => name !== 'data-consul-persistent-1'),
    });
    expect(inputs.persistentVolumes).toHaveLength(3);
    const request = { repair: 'recreate-claim', ordinal: 1 } as const;
    expect(planRepair({ ...inputs, freshness }, request)).toMatchObject({
      refusedBy: 'GoneForGood',
    });
  });

  it('includes it even if a new PVC of that name has its own volume', () => {
    const kept = { ...persistentVolumes[0], uid: 'kept', name: 'kept' };
    const inputs = gatheredOf({
      ...recorded,
      persistentVolumes: [...persistentVolumes, kept],
    });
    expect(inputs.persistentVolumes).toHaveLength(4);
    expect(inputs.persistentVolumes).toContain(kept);
  });

  it("includes the events of a rehearsal's pod", () => {
    const name = 'consul-persistent-rehearsal-0a1b2c3d';
    const { namespace } = recorded.ref;
    const involved = { kind: 'Pod', name, uid: name };
    const event = { uid: 'event', namespace, involved, reason: 'Nominated' };
    const inputs = gatheredOf({ ...recorded, events: [event] });
    expect(inputs.events).toEqual([event]);
  });

  it('includes the node that a pending pod is nominated for', () => {
    const [pod, ...others] = recorded.pods;
    const { name, uid, namespace } = pod;
    const spare = {
      ...recorded.nodes[0],
      name: 'spare',
      hostname: 'spare',
      uid: 'spare',
    };
    const involved = { kind: 'Pod', name, uid };
    const message = 'Pod should schedule on: nodeclaim/pool-a, node/spare';
    const inputs = gatheredOf({
      ...recorded,
      pods: [{ ...pod, nodeName: undefined }, ...others],
      nodes: [...recorded.nodes, spare],
      events: [
        { uid: 'event', namespace, involved, reason: 'Nominated', message },
      ],
    });
    expect(inputs.nodes).toContain(spare);
  });

  it("includes another app's snapshot that a PVC waits for", () => {
    const { namespace } = recorded.ref;
    const seed = {
      name: 'seed',
      namespace,
      uid: 'seed',
      claim: 'data-origin-0',
    };
    const inputs = gatheredOf({
      ...recorded,
      claims: [{ ...claims[0], phase: 'Pending', sourceSnapshot: 'seed' }],
      snapshots: { items: [seed, { ...seed, name: 'other', uid: 'other' }] },
    });
    expect(inputs.snapshots).toEqual({ items: [], sources: [seed] });
  });

  it('includes a shared PVC while there is no pod', () => {
    const shared = { ...claims[0], uid: 'shared', name: 'shared' };
    const templateVolumes = [
      { name: 'pages', source: 'persistentVolumeClaim', claimName: 'shared' },
      { name: 'data', source: 'persistentVolumeClaim', claimName: 'unused' },
    ];
    const inputs = gatheredOf({
      ...recorded,
      statefulSet: { ...recorded.statefulSet, templateVolumes },
      pods: [],
      claims: [shared, { ...shared, uid: 'unused', name: 'unused' }],
    });
    expect(inputs.claims).toEqual([shared]);
  });
});
