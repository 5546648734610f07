import { expectDescribed } from '../../__testUtils__/openApi';
import { RepairDriver } from '../../__testUtils__/RepairDriver';

// An undo swaps volumes in the same way as the restore of a snapshot.
jest.setTimeout(600_000);

const CLAIMS = 'persistentvolumeclaims';
const NAMES = ['data-db-0', 'data-db-1'];
const REQUEST = { repair: 'restore-volumes', snapshot: 'replaced-v1' };
const spec = {
  accessModes: ['ReadWriteOnce'],
  resources: { requests: { storage: '1Gi' } },
};

let stage;
let store;
let earlier;
let saved;

const volumesOf = (suffix = '') =>
  NAMES.map(
    name => store.get(CLAIMS, 'course', `${name}${suffix}`).spec.volumeName,
  );

/** The phase, reclaim policy and PVC finalizers of all four volumes, without repetitions. */
function traces() {
  const states = [...earlier, ...saved].map(name => {
    const volume = store.get('persistentvolumes', undefined, name);
    const { finalizers } = store.get(
      CLAIMS,
      'course',
      volume.spec.claimRef.name,
    ).metadata;
    return `${volume.status.phase} ${volume.spec.persistentVolumeReclaimPolicy} ${finalizers}`;
  });
  return [...new Set(states)];
}
const NONE = ['Bound Delete kubernetes.io/pvc-protection'];

beforeEach(async () => {
  stage = await RepairDriver.start('emptyDir');
  stage.set = 'db';
  store = stage.world.store;
  const labels = { app: 'db' };
  store.create('statefulsets', {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: {
      name: 'db',
      namespace: 'course',
      annotations: { 'stateful-apps.io/kind': 'other' },
    },
    spec: {
      replicas: 2,
      serviceName: 'db',
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          containers: [
            {
              name: 'db',
              image: 'nginx',
              volumeMounts: [
                { name: 'data', mountPath: '/usr/share/nginx/html' },
              ],
            },
          ],
        },
      },
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec }],
    },
  });
  await stage.pass(30_000);
  for (const name of NAMES) {
    const key = 'volume.kubernetes.io/selected-node';
    const annotations = {
      [key]: store.get(CLAIMS, 'course', name).metadata.annotations[key],
    };
    store.create(CLAIMS, {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: {
        name: `${name}-replaced-v1`,
        namespace: 'course',
        annotations,
      },
      spec,
    });
    store.update(CLAIMS, 'course', name, draft => {
      draft.metadata.labels.team = 'shop';
    });
  }
  await stage.pass(10_000);
  [earlier, saved] = [volumesOf(), volumesOf('-replaced-v1')];
});
afterEach(() => stage.stop());

it('swaps all volumes although the backend dies around each step, and can be undone', async () => {
  const deaths = stage.killAtEachBoundary();
  const run = await stage.ended(await stage.repair(REQUEST));
  expect(`${run.state}: ${run.why}`).toMatch(/^done: Restored PVC .+ from /);
  expectDescribed('/apps/{cluster}/{namespace}/{name}/repairs/{id}', 200, run);
  expect(deaths.size).toBeGreaterThanOrEqual(8);
  expect([volumesOf(), traces()]).toEqual([saved, NONE]);
  expect(store.get(CLAIMS, 'course', NAMES[1]).metadata.labels.team).toBe(
    'shop',
  );

  const { body } = await stage.api('');
  expectDescribed('/apps/{cluster}/{namespace}/{name}', 200, body);
  await stage.ended(
    await stage.repair({
      ...REQUEST,
      snapshot: body.leftoverClaims[0].replacedIn,
    }),
  );
  expect([volumesOf(), traces()]).toEqual([earlier, NONE]);
});

it.each([
  [1, 'stopped', () => earlier],
  [2, 'done', () => saved],
])(
  'cancelled in the step with index %d, it is %s and leaves no trace',
  async (step, state, expected) => {
    const id = await stage.repair(REQUEST);
    await stage.until(
      async () =>
        (await stage.api(`/repairs/${id}`)).body.steps[step].startedAt,
    );
    await stage.api(`/repairs/${id}/cancel`, {});
    expect(await stage.ended(id)).toMatchObject({ state, isCancelled: true });
    expect([volumesOf(), traces()]).toEqual([expected(), NONE]);
  },
);

it('cleans up if the StatefulSet is deleted during the swap', async () => {
  const id = await stage.repair(REQUEST);
  await stage.until(
    async () =>
      store.get(CLAIMS, 'course', NAMES[0]).metadata.deletionTimestamp,
  );
  store.delete('statefulsets', 'course', 'db');
  await stage.until(
    async () => (await stage.api(`/repairs/${id}`)).body.steps[3].outcome,
  );
  expect([volumesOf(), traces()]).toEqual([saved, NONE]);
});
