import { planRepair } from '@stateful-apps/engine/operations';
import { loadFixture, withSnapshots } from '@stateful-apps/engine/testUtils';
import { requireOwnVolume } from './appVolumes';

const OWN = 'data-db-0-staged-v1';
const REFUSAL = 'reaches beyond one volume';
const matchLabels = { app: 'db', release: 'shop' };
const metadata = name => ({ name, uid: name, namespace: 'course' });
const claim = labels => ({
  'data-db-0': { metadata: { ...metadata('data-db-0'), labels } },
});
const db = {
  metadata: metadata('db'),
  spec: {
    selector: { matchLabels },
    volumeClaimTemplates: [
      { metadata: { name: 'data' } },
      { metadata: { name: 'logs' } },
    ],
  },
};

function stage(claims, objects) {
  const { steps } = planRepair(
    withSnapshots(loadFixture('web-two-identities')),
    { repair: 'restore-volumes', snapshot: 'first' },
  );
  const body = JSON.parse(JSON.stringify(steps[0].action.swaps[0].stagingPod));
  body.spec.volumes = claims.map((claimName, index) => ({
    name: `volume-${index}`,
    persistentVolumeClaim: { claimName },
  }));
  return requireOwnVolume(
    {
      app: 'db',
      namespace: 'course',
      verb: 'create',
      resource: 'pods',
      name: OWN,
      body,
    },
    async (_, name) => {
      const found = { db, ...objects }[name];
      if (found instanceof Error) throw found;
      return found;
    },
  );
}

describe('a staging pod', () => {
  it('may mount several PVCs of its app', async () => {
    await expect(
      stage([OWN, 'logs-db-0-staged-v1'], claim(matchLabels)),
    ).resolves.toBeUndefined();
  });

  it("may not mount another app's PVC beside its own", async () => {
    await expect(stage([OWN, 'data-vault-0-staged-v1'])).rejects.toThrow(
      REFUSAL,
    );
  });

  it('may not mount a PVC that matches only part of the selector', async () => {
    await expect(
      stage([OWN], claim({ ...matchLabels, release: 'other' })),
    ).rejects.toThrow(REFUSAL);
  });

  it('is refused if the PVC cannot be read', async () => {
    await expect(
      stage([OWN], { 'data-db-0': new Error('Down.') }),
    ).rejects.toThrow('Down.');
  });

  it('is refused after the StatefulSet was deleted', async () => {
    await expect(stage([OWN], { db: undefined })).rejects.toThrow(REFUSAL);
  });
});
