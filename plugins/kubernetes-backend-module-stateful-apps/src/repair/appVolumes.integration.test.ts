import { planRepair } from '@stateful-apps/engine/operations';
import { loadFixture, withSnapshots } from '@stateful-apps/engine/testUtils';
import { RepairHarness } from '../__testUtils__/RepairHarness';

jest.setTimeout(60_000);

const PROTECTION = 'kubernetes.io/pvc-protection';
const STAGED = 'data-db-0-staged-v1';
const sourced = claim => ({
  spec: { source: { persistentVolumeClaimName: claim } },
});
const volume = (name, phase = 'Released', namespace = 'course') => ({
  spec: { claimRef: { namespace, name } },
  status: { phase },
});
const ours = {
  metadata: { annotations: { 'stateful-apps.io/snapshot-set': 'first' } },
};

const OBJECTS = {
  db: {
    spec: {
      selector: { matchLabels: { app: 'db' } },
      template: {
        spec: {
          volumes: [
            { name: 'files', persistentVolumeClaim: { claimName: 'files' } },
          ],
        },
      },
      volumeClaimTemplates: [{ metadata: { name: 'data' } }],
    },
  },
  'data-db-0': { metadata: { finalizers: [PROTECTION] } },
  'data-db-7': { metadata: { labels: { app: 'namesake' } } },
  own: { ...ours, ...sourced('data-db-0') },
  velero: sourced('data-db-0'),
  vault: { ...ours, ...sourced('data-vault-0') },
  'pv-own': volume(STAGED),
  'pv-bound': volume(STAGED, 'Bound'),
  'pv-vault': volume('data-vault-0'),
  'pv-lab': volume(STAGED, 'Released', 'lab'),
};

const take = claim => [
  'PUT',
  'volumesnapshots/new',
  {
    apiVersion: 'snapshot.storage.k8s.io/v1',
    kind: 'VolumeSnapshot',
    metadata: { name: 'new', namespace: 'course' },
    ...sourced(claim),
  },
];
const create = (spec, name = STAGED) => [
  'PUT',
  `persistentvolumeclaims/${name}`,
  {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name, namespace: 'course' },
    spec: { accessModes: [], resources: {}, ...spec },
  },
];
const from = (name, namespace) => ({
  dataSourceRef: {
    apiGroup: 'snapshot.storage.k8s.io',
    kind: 'VolumeSnapshot',
    name,
    namespace,
  },
});
const reserve = (name, claimRef) => [
  'PATCH',
  `persistentvolumes/${name}`,
  {
    metadata: { resourceVersion: '1' },
    spec: {
      persistentVolumeReclaimPolicy: 'Retain',
      claimRef: {
        name: 'data-db-0',
        uid: null,
        resourceVersion: null,
        ...claimRef,
      },
    },
  },
];
const finalize = (...finalizers) => [
  'PATCH',
  'persistentvolumeclaims/data-db-0',
  { metadata: { resourceVersion: '1', finalizers } },
];

function stage(claimName, container = {}) {
  const { steps } = planRepair(
    withSnapshots(loadFixture('web-two-identities')),
    { repair: 'restore-volumes', snapshot: 'first' },
  );
  const pod = steps[0].action.swaps[0].stagingPod;
  Object.assign(pod.metadata, { name: STAGED, namespace: 'course' });
  Object.assign(pod.spec.containers[0], container);
  pod.spec.volumes[0].persistentVolumeClaim = { claimName };
  return ['PUT', `pods/${STAGED}`, pod];
}

let rig;
beforeAll(async () => {
  rig = await RepairHarness.start();
});
afterAll(() => rig.stop());

async function isWritten([method, path, body], query = 'app=db') {
  await rig.reset();
  rig.upstream.answer = ({ url }, response) => {
    const name = url.split('?')[0].split('/').at(-1);
    const { metadata, ...object } = OBJECTS[name] ?? {};
    response.end(
      JSON.stringify({
        ...object,
        metadata: { ...metadata, name, uid: name, namespace: 'course' },
      }),
    );
  };
  await rig.stack.send(method, `${rig.root}/objects/${path}?uid=1&${query}`, {
    body,
  });
  return rig.upstream.seen.some(it => it.method !== 'GET');
}

it.each([
  ['a snapshot of its PVC', take('data-db-0')],
  ['a snapshot of the PVC that its pod template names', take('files')],
  ['a staging pod', stage(STAGED)],
  ['the deletion of its snapshot', ['DELETE', 'volumesnapshots/own']],
  ["a PVC from another tool's snapshot", create(from('velero'))],
  ['a PVC for its volume', create({ volumeName: 'pv-own' })],
  ['a reservation', reserve('pv-own')],
  ['its finalizer', finalize(PROTECTION, 'stateful-apps.io/restore')],
])('allows %s only for a named app', async (_, request) => {
  expect(await isWritten(request)).toBe(true);
  expect(await isWritten(request, '')).toBe(false);
});

it.each([
  ["a snapshot of another app's PVC", take('data-vault-0')],
  ["a snapshot of a namesake's PVC", take('data-db-7')],
  ["deleting another tool's snapshot", ['DELETE', 'volumesnapshots/velero']],
  ["deleting another app's snapshot", ['DELETE', 'volumesnapshots/vault']],
  ["a PVC from another app's snapshot", create(from('vault'))],
  ['a PVC from another namespace', create(from('own', 'lab'))],
  ['its data in a PVC of another name', create(from('own'), 'mine')],
  ["a PVC for another app's volume", create({ volumeName: 'pv-vault' })],
  ["a PVC for another namespace's volume", create({ volumeName: 'pv-lab' })],
  ["reserving another app's volume", reserve('pv-vault')],
  ["reserving another namespace's volume", reserve('pv-lab')],
  ['reserving a bound volume', reserve('pv-bound')],
  ['reserving for another namespace', reserve('pv-own', { namespace: 'lab' })],
  ['reserving for another replica', reserve('pv-own', { name: 'data-db-1' })],
  ['removing another finalizer', finalize()],
  ['a snapshot of a PVC that it does not name', take('uploads')],
  ["a pod on another app's PVC", stage('data-vault-0-staged-v1')],
  ["a pod on a replica's PVC", stage('data-db-0')],
  ['a pod with a command', stage(STAGED, { command: ['sh'] })],
  ['a pod with a hook', stage(STAGED, { lifecycle: {} })],
])('refuses %s', async (_, request) => {
  expect(await isWritten(request)).toBe(false);
});
