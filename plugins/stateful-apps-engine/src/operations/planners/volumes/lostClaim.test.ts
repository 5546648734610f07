import { loadFixture } from '../../../__fixtures__';
import { assessApp } from '../../../status/assessApp';
import { withSnapshots } from '../../__testUtils__/withSnapshots';
import { planRepair } from '../../plan/planRepair';
import { suggestForStatus } from '../../status/suggestions';

const DELETED = '2020-01-01T00:00:00Z';

/** The first replica's PVC is Lost, and its volume is retained. */
function lost(deletionTimestamp?: string) {
  const inputs = loadFixture('web-two-identities');
  const [claim] = inputs.claims;
  const volume = inputs.persistentVolumes.find(
    it => it.name === claim.volumeName,
  )!;
  Object.assign(claim, { phase: 'Lost', deletionTimestamp });
  Object.assign(volume, { phase: 'Available', reclaimPolicy: 'Retain' });
  delete volume.claim!.uid;
  return { inputs, claim, volume };
}

describe.each([
  [
    'a terminating',
    DELETED,
    'VolumeTerminating',
    /rescue the PVC/,
    /rescue the PVC/,
  ],
  [
    'another',
    undefined,
    'VolumeUnavailable',
    /^Do not delete the PVC or the pod. Bind the volume/,
    /Check its claimRef .* before you delete the PVC/,
  ],
])('the status of %s Lost PVC', (_, deletedAt, reason, ifKnown, ifUnknown) => {
  it.each(['live', 'forbidden', 'stale'] as const)(
    'reports no data loss while PersistentVolumes are %s',
    state => {
      const { inputs } = lost(deletedAt);
      inputs.freshness.find(it => it.resource === 'persistentvolumes')!.state =
        state;
      if (state !== 'live') inputs.persistentVolumes = [];
      const view = assessApp(inputs, 1);
      expect(view.verdict.reason).toBe(reason);
      expect(view.verdict.next?.sentence).toMatch(
        state === 'live' ? ifKnown : ifUnknown,
      );
      expect(JSON.stringify(view)).not.toMatch(
        /no longer exists|Only a backup|its data are deleted/,
      );
    },
  );

  it('reports the loss if the volume is gone', () => {
    const { inputs } = lost(deletedAt);
    const { verdict } = assessApp({ ...inputs, persistentVolumes: [] }, 1);
    expect(verdict.sentence).toContain('no longer exists');
    expect(verdict.next?.sentence).toContain('Only a backup');
  });
});

it('offers a snapshot only if the volume cannot be bound again', () => {
  const inputs = withSnapshots(lost().inputs);
  const view = assessApp(inputs, 1);
  expect(view.verdict.next?.sentence).toMatch(/^Do not delete the PVC/);
  expect(suggestForStatus(view)).toEqual([]);

  const gone = assessApp({ ...inputs, persistentVolumes: [] }, 1);
  expect(suggestForStatus(gone)[0].repair).toBe('restore-volumes');
});

it('names the unbound volume that a restore leaves behind', () => {
  const { inputs, volume } = lost();
  inputs.pods[0].phase = 'Pending';
  const { notes } = planRepair(withSnapshots(inputs), {
    repair: 'restore-volumes',
    snapshot: 'first',
    ordinal: 0,
  })!;
  expect(notes?.join(' ')).toContain(
    `PersistentVolume ${volume.name} may still have newer data`,
  );
  expect(notes?.join(' ')).not.toContain('has no volume');
});

describe('recreate-claim for a Lost PVC whose volume exists', () => {
  const request = { repair: 'recreate-claim', ordinal: 0 } as const;

  it.each(['former', undefined])(
    'prints how to bind a volume with the UID %s again',
    uid => {
      const { inputs, claim, volume } = lost();
      inputs.pods[0].phase = 'Pending';
      volume.claim!.uid = uid;
      const { refusedBy, guards } = planRepair(inputs, request)!;
      const view = assessApp(inputs, 1);
      const { command } = view.verdict.next!;
      expect(suggestForStatus(view)).toEqual([]);
      expect(refusedBy).toBe('GoneForGood');
      expect(guards.find(it => it.guard === refusedBy)!.command).toBe(command);
      expect(command).toBe(
        `kubectl patch pv ${volume.name} --type=merge -p '{"spec":{"claimRef":{"uid":"${claim.uid}"}}}'`,
      );
    },
  );

  it.each([
    ['a terminating PVC', DELETED, []],
    ['the data of an excluded server', undefined, ['id']],
  ])('does not bind %s again', (_, deletedAt, leftOut) => {
    const { inputs, claim } = lost(deletedAt);
    const { guards } = planRepair({ ...inputs, leftOut }, request)!;
    const guard = guards.find(it => it.guard === 'GoneForGood')!;
    expect(guard.outcome).toBe('fail');
    expect(guard.command).not.toContain(`"${claim.uid}"`);
  });

  it('leaves a volume to the other PVC that has it', () => {
    const { inputs, volume } = lost();
    inputs.pods[0].phase = 'Pending';
    Object.assign(volume.claim!, { name: 'other', uid: 'other' });
    const { refusedBy, loss } = planRepair(inputs, request)!;
    expect(assessApp(inputs, 1).verdict.next?.sentence).toContain(
      'Check its claimRef',
    );
    expect(refusedBy).toBeUndefined();
    expect(loss?.sentence).toContain(
      `may remain on PersistentVolume ${volume.name}`,
    );
  });
});
