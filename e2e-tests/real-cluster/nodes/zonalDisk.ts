import assert from 'node:assert/strict';
import { chart } from '../disasters/charts';
import { OwnedApp } from '../disasters/OwnedApp';
import { eventually } from '../settle';
import { staticVolume } from './scheduler';

const ZONE = 'disk.example.com/zone';

/** A network disk whose zone is first empty, and then too small. No driver is needed, because the pod is never scheduled. */
export async function zonalDisk(app: OwnedApp): Promise<void> {
  const { namespace } = app.ref;
  const [node] = await app.workers();
  const scale = { repair: 'scale', replicas: 1 } as const;
  const keepsClaim = (reason: string) =>
    eventually(
      120_000,
      async () => {
        const { verdict } = await app.view();
        assert.equal(verdict.reason, reason);
        assert.match(verdict.next!.sentence, /Keep the PVC/);
        return `${verdict.sentence} ${verdict.next!.sentence}`;
      },
      3_000,
    );
  try {
    await app.step(
      'scaling into an empty zone is a risk, not a refusal',
      async () => {
        const terms = {
          nodeSelectorTerms: [
            { matchExpressions: [{ key: ZONE, operator: 'In', values: [''] }] },
          ],
        };
        await app.apply([
          ...staticVolume(namespace, 'data-db-0', terms, {
            csi: { driver: 'disk.example.com', volumeHandle: 'disk' },
          }),
          ...chart(
            { replicas: 0 },
            { resources: { requests: { cpu: '500' } } },
          ),
        ]);
        await eventually(60_000, async () => {
          const { refusedBy, risks, guards } = await app.plan(scale);
          assert.equal(refusedBy, undefined, JSON.stringify(guards));
          assert(risks?.some(it => it.code === 'NoNodeFits'));
        });
        await app.kubectl('scale', 'statefulset/db', '--replicas=1');
        return keepsClaim('VolumeUnavailable');
      },
    );
    await app.step('a full zone is not blamed on the disk', async () => {
      await app.kubectl('label', 'node', node, `${ZONE}=`);
      return keepsClaim('Unschedulable');
    });
  } finally {
    await app.kubectl('label', 'node', node, `${ZONE}-`);
    await app.kubectl('delete', 'pv', `-l=story=${namespace}`, '--wait=false');
  }
}
