import { planRepair } from '@stateful-apps/engine/operations';
import { planTest } from '@stateful-apps/engine/restoreTests';
import { loadFixture, withSnapshots } from '@stateful-apps/engine/testUtils';
import { requireOwnVolume } from './appVolumes';

const metadata = name => ({ name, uid: name, namespace: 'course' });
const snapshotOf = persistentVolumeClaimName => ({
  metadata: metadata('snapshot'),
  spec: { source: { persistentVolumeClaimName } },
});
const containerOf = pod => pod.spec.containers[0];
const claimOf = pod => pod.spec.volumes[0].ephemeral.volumeClaimTemplate.spec;

const app = withSnapshots(loadFixture('web-two-identities'));
const TEST = 'web-restore-test-0123456789ab';
const MANIFESTS = {
  copy: planRepair(app, { repair: 'copy-snapshot', snapshot: 'first' }).steps[0]
    .action.manifest,
  test: planTest(app, {}, { id: '0123456789ab', trigger: 'manual' }).manifest,
};

function create(change, kind = 'test') {
  const body = JSON.parse(JSON.stringify(MANIFESTS[kind]));
  const { name, image, volumeMounts } = structuredClone(containerOf(body));
  const objects = {
    web: {
      metadata: metadata('web'),
      spec: {
        selector: { matchLabels: { app: 'nginx' } },
        template: { spec: { containers: [{ name, image, volumeMounts }] } },
        volumeClaimTemplates: [{ metadata: { name: 'www' } }],
      },
    },
    'www-web-0-first': snapshotOf('www-web-0'),
    others: snapshotOf('data-vault-0'),
  };
  change(body);
  return requireOwnVolume(
    {
      app: 'web',
      namespace: 'course',
      verb: 'create',
      resource: 'pods',
      name: body.metadata.name,
      body,
      copyImage: 'tools:1',
    },
    async (_, it) => objects[it],
  );
}

describe.each(Object.keys(MANIFESTS))('the pod of a %s', kind => {
  it.each([
    ['as planned', () => {}],
    ['with copyImage', it => (containerOf(it).image = 'tools:1')],
  ])('is allowed %s', async (_, change) => {
    await expect(create(change, kind)).resolves.toBeUndefined();
  });

  it.each([
    ['metadata.name', it => (it.metadata.name = 'web-2')],
    ['image', it => (containerOf(it).image = 'other:1')],
    ['command', it => (containerOf(it).command = ['sh'])],
    [
      'livenessProbe',
      it => (containerOf(it).livenessProbe.exec.command = ['sh']),
    ],
    ['envFrom', it => (containerOf(it).envFrom = [])],
    ['lifecycle', it => (containerOf(it).lifecycle = {})],
    ['privileged', it => (containerOf(it).securityContext.privileged = true)],
    [
      'capabilities',
      it =>
        (containerOf(it).securityContext.capabilities = { add: ['SYS_ADMIN'] }),
    ],
    ['mountPath', it => (containerOf(it).volumeMounts[0].mountPath = '/bin')],
    ['dnsPolicy', it => delete it.spec.dnsPolicy],
    ['automount', it => delete it.spec.automountServiceAccountToken],
    ['serviceAccountName', it => (it.spec.serviceAccountName = 'admin')],
    ['hostNetwork', it => (it.spec.hostNetwork = true)],
    ['initContainers', it => (it.spec.initContainers = [])],
    ['volumes', it => it.spec.volumes.push({ name: 'www', secret: {} })],
    ['volumes', it => (claimOf(it).volumeName = 'pv-1')],
    ['volumes', it => (claimOf(it).dataSourceRef.namespace = 'other')],
    ['reaches beyond', it => (claimOf(it).dataSourceRef.name = 'others')],
    ['reaches beyond', it => (claimOf(it).dataSourceRef.name = 'missing')],
  ])('is refused with a changed field: %s', async (why, change) => {
    await expect(create(change, kind)).rejects.toThrow(why);
  });
});

it.each([
  ['command', it => (containerOf(it).command[2] += '; id')],
  ['command', it => containerOf(it).command.push('/other')],
  ['restartPolicy', it => delete it.spec.restartPolicy],
  [
    'paths',
    it => (it.metadata.annotations['stateful-apps.io/test-paths'] = '-x'),
  ],
])("refuses a test's pod with other %s", async (why, change) => {
  await expect(create(change)).rejects.toThrow(why);
});

describe('freeing a PersistentVolume', () => {
  function free(name: string, claim: string, claimMetadata?: object) {
    const objects = {
      [name]: {
        metadata: { name, uid: name },
        spec: { claimRef: { namespace: 'course', name: claim, uid: 'own' } },
      },
      [claim]: claimMetadata && {
        metadata: { ...metadata(claim), ...claimMetadata },
      },
    };
    const body = {
      metadata: { uid: name },
      spec: { persistentVolumeReclaimPolicy: 'Delete' },
    };
    const write = { app: 'web', namespace: 'course', name, body };
    return requireOwnVolume(
      { ...write, verb: 'patch', resource: 'persistentvolumes' },
      async (_, it) => objects[it],
    );
  }

  it.each([
    [undefined],
    [
      {
        labels: { 'stateful-apps.io/test-of': 'web' },
        ownerReferences: [
          { kind: 'Pod', name: TEST, uid: 'p', controller: true },
        ],
      },
    ],
  ])("is allowed for a test's own PVC %j", async claim => {
    await expect(
      free('pvc-own', `${TEST}-www`, claim),
    ).resolves.toBeUndefined();
  });

  it.each([
    ["a replica's volume", 'pvc-own', 'www-web-0', undefined],
    ['a volume of an earlier PVC', 'pvc-other', `${TEST}-www`, undefined],
    ["another app's test", 'pvc-own', `x${TEST}-www`, undefined],
    ['a PVC that only has such a name', 'pvc-own', `${TEST}-www`, {}],
  ])('is refused for %s', async (_, name, claim, claimMetadata) => {
    await expect(free(name, claim, claimMetadata)).rejects.toThrow(
      'does not free',
    );
  });
});
