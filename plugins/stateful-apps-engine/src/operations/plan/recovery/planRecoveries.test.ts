import { loadFixture } from '../../../__fixtures__';
import { planRecoveries } from './planRecoveries';

const MIB = 1024 ** 2;

/** What the two recoveries lack, for PVCs of 256Mi from a template of 32Mi. */
function lacks(usedMiB, { requestedMiB = 256, canGrow = true } = {}) {
  const inputs = loadFixture('consul-persistent-healthy');
  const [template] = inputs.statefulSet.claimTemplates;
  template.requestedBytes = 32 * MIB;
  for (const claim of inputs.claims) {
    claim.requestedBytes = requestedMiB * MIB;
    claim.actualBytes = 256 * MIB;
  }
  for (const it of inputs.storageClasses) it.allowVolumeExpansion = canGrow;
  for (const it of inputs.persistentVolumes) it.source = 'csi';
  inputs.backups = { status: { state: 'ok', lastAt: inputs.now } };
  inputs.usage = inputs.pods.map(({ uid }) => ({
    podUid: uid,
    volume: template.name,
    at: inputs.now,
    usedBytes: usedMiB * MIB,
    capacityBytes: 250 * MIB,
  }));
  return planRecoveries(inputs, []).map(it => it.lacks);
}

describe('the recoveries of a Consul with expanded PVCs', () => {
  const NO_SPACE =
    'Space for the data: a server uses 70 MiB, but a new PVC gets only 32Mi. Apply the recommendation VolumeSizeDrift.';

  it('lack space after the loss of all servers', () => {
    expect(lacks(70)).toEqual([undefined, NO_SPACE]);
  });

  it('lack space in a quorum repair that cannot expand the new PVCs', () => {
    expect(lacks(70, { canGrow: false })).toEqual([NO_SPACE, NO_SPACE]);
  });

  it('lack nothing if the data fits the template', () => {
    expect(lacks(20)).toEqual([undefined, undefined]);
  });

  it('lack nothing if the driver rounds the request up', () => {
    expect(lacks(70, { requestedMiB: 32 })).toEqual([undefined, undefined]);
  });
});
