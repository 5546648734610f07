import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  projectObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import {
  nextMove,
  planRepair,
  withOperation,
} from '@stateful-apps/engine/operations';
import { assessWithClock } from '@stateful-apps/engine/status';
import { loadFixture } from '@stateful-apps/engine/testUtils';
import { approvedRun } from '../../__testUtils__/approvedRun';
import { KillableProcess } from '../../__testUtils__/KillableProcess';
import { ManualClock } from '../../__testUtils__/ManualClock';
import { RepairHarness } from '../../__testUtils__/RepairHarness';
import { isoTime } from '../../lib/clock';

jest.setTimeout(100_000);

const request = { repair: 'add-storage', size: '1Gi' } as const;
const stored = loadFixture('consul-persistent-healthy');
const recorded: AppInputs = {
  ...loadFixture('consul-no-volume'),
  storageClasses: stored.storageClasses,
};
const { namespace } = recorded.ref;
const SET = `statefulsets ${namespace}/consul`;

/** What the backend sees. `look` keeps it current. */
const inputs = { ...recorded };
let rig: RepairHarness;
let isProvisioning: boolean;

beforeAll(async () => {
  rig = await RepairHarness.open(inputs);
});
afterAll(() => rig.close());

async function approve(): Promise<string> {
  Object.assign(inputs, recorded);
  const { objects } = rig.reset();
  rig.clock = new ManualClock(recorded.now);
  isProvisioning = true;
  const create = rig.gateway.createObject.bind(rig.gateway);
  rig.gateway.createObject = (ref, object) =>
    create(
      ref,
      ref.resource === 'persistentvolumeclaims' && isProvisioning
        ? { ...object, status: { phase: 'Bound' } }
        : object,
    );
  const { uid, generation, matchLabels } = recorded.statefulSet;
  objects.set(SET, {
    metadata: {
      name: 'consul',
      namespace,
      uid,
      generation,
      managedFields: [{ manager: 'helm' }],
    },
    spec: {
      replicas: 3,
      selector: { matchLabels },
      updateStrategy: { type: 'RollingUpdate' },
      template: { spec: { containers: [{ name: 'consul' }] } },
    },
  });
  const plan = planRepair(recorded, request)!;
  return (await rig.journal.add(approvedRun(recorded, { plan, request }))).id;
}

/** Plays the StatefulSet controller, which gives a deleted pod a successor on its PVC. */
function look(): boolean {
  const { objects } = rig.gateway;
  const set = projectObject('statefulsets', objects.get(SET));
  if (!set) return false;
  objects.get(SET).status = {
    observedGeneration: set.generation,
    updateRevision: recorded.statefulSet.status.updateRevision,
  };
  const now = isoTime(rig.clock);
  const pods = recorded.pods.map(pod => {
    if (objects.has(`pods ${namespace}/${pod.name}`)) return pod;
    const claimName = `data-${pod.name}`;
    return {
      ...pod,
      uid: `new-${pod.uid}`,
      volumes: [{ name: 'data', source: 'persistentVolumeClaim', claimName }],
      mounts: set.templateMounts,
    };
  });
  const { uid, annotations, claimTemplates, templateMounts, updateStrategy } =
    set;
  Object.assign(inputs, {
    now,
    pods,
    statefulSet: {
      ...recorded.statefulSet,
      ...{ uid, annotations, claimTemplates, templateMounts, updateStrategy },
      deletionTimestamp: set.deletionTimestamp,
      firstUid: recorded.statefulSet.uid,
    },
    claims: stored.claims.map(claim => ({ ...claim, creationTimestamp: now })),
    persistentVolumes: stored.persistentVolumes.map(
      ({ pinnedToNodes, ...volume }) => volume,
    ),
    probes: new Map(
      pods.map(({ uid: podUid }, index) => [
        podUid,
        { ...recorded.probes.get(recorded.pods[index].uid), podUid, at: now },
      ]),
    ),
  });
  return true;
}

function start(life?: KillableProcess) {
  return rig.start({ life, decide: nextMove, isSeen: look });
}

async function finish(id: string, life?: KillableProcess): Promise<RepairRun> {
  const backend = start(life);
  const run = await rig.ended(id);
  await rig.stop(backend);
  return run;
}

/** Creations and deletions, which must each happen once. */
function changes(): string[] {
  return rig.gateway.changes.filter(it => !it.startsWith('patch'));
}

function expectMoved({ state, why }: RepairRun): void {
  expect(`${state}: ${why}`).toMatch(
    /^done: All servers keep their data on PVCs\./,
  );
  expect(changes()).toEqual([
    ...[0, 1, 2].map(it => `create persistentvolumeclaims data-consul-${it}`),
    'delete statefulsets consul',
    'create statefulsets consul',
    ...[0, 1, 2].map(it => expect.stringMatching(` pods consul-${it}$`)),
  ]);
  expect(rig.gateway.objects.get(SET)).toMatchObject({
    metadata: { managedFields: [{ manager: 'helm' }] },
    spec: {
      updateStrategy: { type: 'RollingUpdate' },
      volumeClaimTemplates: [{ metadata: { name: 'data' } }],
      template: {
        spec: {
          containers: [
            { volumeMounts: [{ name: 'data', mountPath: '/consul/data' }] },
          ],
        },
      },
    },
  });
}

async function crashAt(id: string, call: number): Promise<void> {
  const life = new KillableProcess(call);
  start(life);
  await rig.until(async () => life.isOver || rig.hasEnded(id));
}

/** The status message, once it reports that the run is stalled. */
async function stalled(id: string): Promise<string> {
  let verdict;
  await rig.until(async () => {
    const latest = await rig.journal.find(recorded.ref, id);
    ({ verdict } = withOperation(assessWithClock(inputs, 1), { latest }));
    return verdict.reason === 'OperationStalled' || latest.state !== 'running';
  });
  return verdict.sentence;
}

describe('add-storage', () => {
  /** The backend's call that made each change, in an undisturbed run. */
  const calls: number[] = [];

  beforeAll(async () => {
    const id = await approve();
    const life = new KillableProcess();
    const { changes: made } = rig.gateway;
    const push = made.push.bind(made);
    made.push = (...added) => calls.push(life.calls) && push(...added);
    expectMoved(await finish(id, life));
  });

  it('survives a crash before and after each change, and at each call without a StatefulSet', async () => {
    const [deletion, creation] = calls.slice(3);
    const between = Array.from(
      { length: creation - deletion },
      (_, it) => deletion + it,
    );
    const points = new Set([
      3,
      ...calls.flatMap(it => [it, it + 1]),
      ...between,
    ]);
    let absences = 0;
    for (const call of points) {
      const id = await approve();
      await crashAt(id, call);
      if (!rig.gateway.objects.has(SET)) absences += 1;
      expectMoved(await finish(id));
    }
    expect(absences).toBeGreaterThan(2);
  });

  it('creates the StatefulSet although it is cancelled while that is absent', async () => {
    const id = await approve();
    await crashAt(id, calls[3] + 1);
    expect(rig.gateway.objects.has(SET)).toBe(false);
    await rig.journal.cancel(id);
    expectMoved(await finish(id));
  });

  it('leaves the app unchanged if the StorageClass provisions nothing', async () => {
    const id = await approve();
    isProvisioning = false;
    expect(await finish(id)).toMatchObject({
      state: 'stopped',
      why: expect.stringMatching(/data-consul-0 got no volume/),
    });
    expect(
      changes().filter(it => !it.includes('persistentvolumeclaims')),
    ).toEqual([]);
    expect([...rig.gateway.objects.keys()].join()).not.toContain('data-consul');
  });

  it.each([
    ['in the dry run', true, []],
    [
      'after the deletion',
      false,
      ['delete statefulsets consul', 'create statefulsets consul'],
    ],
  ])(
    'keeps the old StatefulSet if the new one is refused %s',
    async (_, isEarly, made) => {
      const id = await approve();
      const create = rig.gateway.createObject.bind(rig.gateway);
      rig.gateway.dryRun = async (_ref, { body }) =>
        isEarly && body?.spec?.volumeClaimTemplates
          ? {
              error: {
                reason: 'invalid',
                message: 'A policy denied the request.',
              },
            }
          : {};
      rig.gateway.createObject = async (ref, object) => {
        if (object.spec.volumeClaimTemplates) {
          throw new GatewayError('invalid', 'A policy denies it.');
        }
        return create(ref, object);
      };
      expect((await finish(id)).state).toBe('stopped');
      expect(changes().slice(3)).toEqual(made);
      expect(rig.gateway.objects.get(SET).spec).not.toHaveProperty(
        'volumeClaimTemplates',
      );
    },
  );

  it('waits until a quota no longer counts the deleted StatefulSet', async () => {
    const id = await approve();
    const create = rig.gateway.createObject.bind(rig.gateway);
    let refusals = 3;
    rig.gateway.createObject = async (ref, object) => {
      if (ref.resource === 'statefulsets' && refusals-- > 0)
        throw new GatewayError('forbidden', 'exceeded quota: count');
      return create(ref, object);
    };
    expectMoved(await finish(id));
    expect(refusals).toBe(-1);
  });

  describe('if the pods cannot be orphaned', () => {
    const pod = ordinal => `pods ${namespace}/consul-${ordinal}`;

    async function finishAfter(meddle) {
      const id = await approve();
      const { objects } = rig.gateway;
      const { metadata, ...rest } = structuredClone(objects.get(SET));
      await crashAt(id, calls[3] + 1);
      objects.set(SET, {
        ...rest,
        metadata: {
          ...metadata,
          deletionTimestamp: inputs.now,
          finalizers: ['orphan'],
        },
      });
      const backend = start();
      expect(await stalled(id)).toMatch(
        /Do not remove its finalizer.* Lift that rule/,
      );
      meddle(objects);
      objects.delete(SET);
      const run = await rig.ended(id);
      await rig.stop(backend);
      return run;
    }

    it('continues once the rule is lifted', async () => {
      expect.hasAssertions();
      expectMoved(await finishAfter(() => {}));
    });

    it.each([
      ['is gone', objects => objects.delete(pod(2))],
      [
        'has another UID',
        objects => Object.assign(objects.get(pod(2)).metadata, { uid: 'new' }),
      ],
      [
        'awaits the garbage collector',
        objects =>
          Object.assign(objects.get(pod(2)).metadata, {
            ownerReferences: [{ uid: recorded.statefulSet.uid }],
          }),
      ],
    ])(
      'brings the old StatefulSet back, and stops, if a pod %s',
      async (_, meddle) => {
        expect(await finishAfter(meddle)).toMatchObject({
          state: 'needs-person',
          why: expect.stringMatching(
            /^1 of 3 pods .*consul-2.* Do not continue/,
          ),
        });
        expect(changes().at(-1)).toBe('create statefulsets consul');
        expect(rig.gateway.objects.get(SET).spec).not.toHaveProperty(
          'volumeClaimTemplates',
        );
      },
    );
  });

  it('shows a precheck that fails halfway, and continues once it passes', async () => {
    const id = await approve();
    await crashAt(id, calls[4] + 1);
    inputs.podStart = {
      revision: recorded.statefulSet.status.updateRevision!,
      objects: [
        {
          kind: 'Secret',
          name: 'login',
          isInEnvironment: true,
          state: 'missing',
        },
      ],
    };
    const backend = start();
    expect(await stalled(id)).toMatch(
      /is blocked: .*Secret login does not exist/,
    );
    delete inputs.podStart;
    expectMoved(await rig.ended(id));
    await rig.stop(backend);
  });

  it('deletes no pod if something else created the StatefulSet', async () => {
    const id = await approve();
    const original = structuredClone(rig.gateway.objects.get(SET));
    await crashAt(id, calls[3] + 1);
    original.metadata.uid = 'synced';
    rig.gateway.objects.set(SET, original);
    expect(await finish(id)).toMatchObject({
      state: 'needs-person',
      why: expect.stringMatching(/Something else created/),
    });
    expect(changes().at(-1)).toBe('delete statefulsets consul');
  });
});
