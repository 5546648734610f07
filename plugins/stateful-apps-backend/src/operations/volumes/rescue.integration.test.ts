import { loadFixture } from '@stateful-apps/engine/testUtils';
import { RepairHarness } from '../../__testUtils__/RepairHarness';

jest.setTimeout(60_000);

const inputs = loadFixture('web-two-identities');
const { namespace } = inputs.ref;
const VOLUME = `persistentvolumes ${namespace}/pv`;
const target = { volume: 'pv', claim: 'www-web-1' };

let rig: RepairHarness;

beforeAll(async () => {
  rig = await RepairHarness.open(inputs);
});
afterAll(() => rig.close());

async function perform(
  action: Parameters<RepairHarness['approve']>[0][number],
  { policy, claimUid }: { policy: string; claimUid: string },
) {
  const { objects } = rig.reset();
  objects.set(VOLUME, {
    metadata: { uid: 'pv', resourceVersion: '1' },
    spec: {
      persistentVolumeReclaimPolicy: policy,
      claimRef: { name: target.claim, uid: claimUid },
    },
    status: { phase: 'Available' },
  });
  objects.set(`persistentvolumeclaims ${namespace}/${target.claim}`, {
    metadata: { uid: 'new' },
    spec: { volumeName: 'pv' },
  });
  const id = await rig.approve([action]);
  const backend = rig.start();
  const { steps } = await rig.ended(id);
  await rig.stop(backend);
  return { outcome: steps[0].outcome, ...objects.get(VOLUME).spec };
}

it.each([
  ['frees the volume from the terminating PVC', 'old', {}],
  ['leaves a new PVC bound', 'new', { uid: 'new' }],
])('reserve-volume %s', async (_, claimUid, kept) => {
  const action = {
    type: 'reserve-volume',
    ...target,
    claimUid: 'old',
  } as const;
  expect(await perform(action, { policy: 'Delete', claimUid })).toEqual({
    outcome: 'done',
    persistentVolumeReclaimPolicy: 'Retain',
    claimRef: { name: target.claim, ...kept },
  });
});

it.each([
  ['new', 'done', 'Delete'],
  ['old', 'failed', 'Retain'],
])(
  'restore-reclaim on the volume of the %s PVC is %s, and leaves %s',
  async (claimUid, outcome, persistentVolumeReclaimPolicy) => {
    const action = {
      type: 'restore-reclaim',
      ...target,
      policy: 'Delete',
    } as const;
    expect(await perform(action, { policy: 'Retain', claimUid })).toMatchObject(
      {
        outcome,
        persistentVolumeReclaimPolicy,
      },
    );
  },
);

it("reserve-volume leaves another PVC's volume alone", async () => {
  const action = {
    type: 'reserve-volume',
    ...target,
    claim: 'www-web-0',
    claimUid: 'old',
  } as const;
  expect(await perform(action, { policy: 'Delete', claimUid: 'new' })).toEqual({
    outcome: 'failed',
    persistentVolumeReclaimPolicy: 'Delete',
    claimRef: { name: target.claim, uid: 'new' },
  });
});
