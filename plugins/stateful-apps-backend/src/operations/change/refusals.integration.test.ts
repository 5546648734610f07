import { loadFixture } from '@stateful-apps/engine/testUtils';
import { webcrypto, X509Certificate } from 'node:crypto';
import { RepairHarness } from '../../__testUtils__/RepairHarness';
import { pinOf, RESCUE_POD } from '../../__testUtils__/repairPlans';
import { buildSnapshot, keyRecord } from '../../__testUtils__/snapshots';
import { createAuthority } from '../../create/certificates/authority';

jest.setTimeout(60_000);

const inputs = loadFixture('consul-persistent-healthy');
const { namespace, name } = inputs.ref;
const server = pinOf(inputs, 0);
const SET = `statefulsets ${namespace}/${name}`;

let rig;
beforeAll(async () => {
  rig = await RepairHarness.open(inputs);
});
beforeEach(() => {
  rig.reset().objects.set(SET, {
    metadata: { name, namespace, uid: 'set', generation: 2 },
    spec: {
      selector: { matchLabels: { app: name } },
      template: { spec: { containers: [{ name: 'consul' }] } },
    },
  });
});
afterAll(() => rig.close());

/** Runs the actions, followed by the deletion of a server. */
async function beforeStopping(...actions) {
  const id = await rig.approve([
    ...actions,
    { type: 'delete-pods', pods: [server] },
  ]);
  const backend = rig.start();
  const { why } = await rig.ended(id);
  await rig.stop(backend);
  return {
    why,
    isRunning: rig.gateway.objects.has(`pods ${namespace}/${server.pod}`),
  };
}

it.each([
  ['Consul v1.14.11', 'saved', 'All is done', false],
  ['Consul v1.14.11', 'other', 'differs from the backup', true],
  ['Consul v1.22.0', 'saved', '1.22', true],
  ['nginx', 'saved', 'no Consul version', true],
])(
  'an image that reports %s and restores the %s data: %s',
  async (stdout, restored, why, isRunning) => {
    rig.gateway.answer = command =>
      command === 'read-version'
        ? { exitCode: 0, stdout, stderr: '' }
        : undefined;
    const [saved, scratch] = await Promise.all(
      ['saved', restored].map(value =>
        buildSnapshot([keyRecord('key', value)]),
      ),
    );
    rig.gateway.save = async function* save({ pod }) {
      yield pod === RESCUE_POD ? scratch : saved;
    };
    expect(
      await beforeStopping(
        { type: 'save-snapshot', server },
        {
          type: 'prove-image',
          server,
          rescuePod: RESCUE_POD,
          image: 'consul:next',
          versions: ['1.13.9'],
        },
      ),
    ).toEqual({ why: expect.stringContaining(why), isRunning });
  },
);

it.each([
  ['The backup failed', { type: 'take-backup' }],
  ['cannot change created apps', { type: 'apply-settings' }],
  [
    'changed after the approval',
    { type: 'recreate-set', setUid: 'set', generation: 1 },
  ],
  ['Something else deleted', { type: 'recreate-set', setUid: 'earlier' }],
  [
    'Another PVC has the name',
    { type: 'create-claims', claims: [{ claim: 'taken' }] },
  ],
])('changes nothing after "%s"', async (why, action) => {
  rig.gateway.objects.set(`persistentvolumeclaims ${namespace}/taken`, {
    metadata: { uid: 'other' },
  });
  expect((await beforeStopping(action)).why).toContain(why);
  expect(rig.gateway.changes).toEqual([]);
});

it.each([
  [
    'still serves another certificate',
    'failed',
    { fingerprint: 'of an earlier certificate with the same expiry' },
  ],
  [
    'its certificate cannot be read',
    'unfinished',
    { expiresAt: undefined, error: 'Connection refused.' },
  ],
])(
  'reloads the other servers, and reports of one: %s',
  async (why, outcome, served) => {
    const { certificate } = await createAuthority({
      commonName: name,
      namespace,
      crypto: webcrypto,
      now: rig.clock.now(),
    });
    const { validTo, fingerprint256 } = new X509Certificate(certificate);
    const stored = { expiresAt: validTo, fingerprint: fingerprint256 };
    const reloaded = new Set();
    rig.gateway.answer = (command, pod) => {
      if (command === 'reload-certificate') reloaded.add(pod);
      return { exitCode: 0, stdout: '', stderr: '' };
    };
    const id = await rig.approve([{ type: 'reload-certificate' }]);
    const backend = rig.start({
      createdApps: {
        storedCertificate: async () => certificate,
        servedCertificate: async ({ pod }) =>
          pod === server.pod ? { ...stored, ...served } : stored,
      },
    });
    const run = await rig.ended(id);
    await rig.stop(backend);
    expect(run.steps[0].outcome).toBe(outcome);
    expect(JSON.stringify(run.steps[0].notes)).toContain(why);
    expect(reloaded.size).toBe(3);
  },
);
