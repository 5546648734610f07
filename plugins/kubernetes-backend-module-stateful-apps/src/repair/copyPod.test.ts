import { planRepair } from '@stateful-apps/engine/operations';
import { loadFixture, withSnapshots } from '@stateful-apps/engine/testUtils';
import { requireOwnVolume } from './appVolumes';

const metadata = name => ({ name, uid: name, namespace: 'course' });
const snapshotOf = persistentVolumeClaimName => ({
  metadata: metadata('snapshot'),
  spec: { source: { persistentVolumeClaimName } },
});
const containerOf = pod => pod.spec.containers[0];
const claimOf = pod => pod.spec.volumes[0].ephemeral.volumeClaimTemplate.spec;

function create(change) {
  const { steps } = planRepair(
    withSnapshots(loadFixture('web-two-identities')),
    { repair: 'copy-snapshot', snapshot: 'first' },
  );
  const body = JSON.parse(JSON.stringify(steps[0].action.manifest));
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

describe('the pod of a copy', () => {
  it.each([
    ['as planned', () => {}],
    ['with copyImage', it => (containerOf(it).image = 'tools:1')],
  ])('is allowed %s', async (_, change) => {
    await expect(create(change)).resolves.toBeUndefined();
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
    await expect(create(change)).rejects.toThrow(why);
  });
});
