import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import {
  CLAIM,
  SWAP,
  swapContext,
  TERMINATING,
} from './__testUtils__/swapContext';
import { swapVolumes } from './swap';

let context;
let objects;
beforeEach(() => {
  context = swapContext();
  objects = context.objects;
});

describe('a swap', () => {
  const swap = changes =>
    swapVolumes({ swaps: [{ ...SWAP, ...changes }] }, context);

  it.each([
    ['force-deletes a lost pod while its node is down', 'pod', 'Unknown', 0],
    [
      'does not force-delete a pod whose node is Ready again',
      'pod',
      'True',
      undefined,
    ],
    [
      "does not force-delete a lost pod's successor",
      'earlier',
      'Unknown',
      undefined,
    ],
  ])('%s', async (_, lostUid, ready, gracePeriod) => {
    context.watched.nodes = [
      { name: 'a', ready },
      { name: 'b', ready: 'True' },
    ];
    await expect(swap({ lostPodUids: [lostUid] })).rejects.toThrow(
      'Waiting for db-0',
    );
    const [ref, options] = context.gateway.deleteObject.mock.lastCall;
    expect([ref.name, options.gracePeriodSeconds]).toEqual([
      'db-0',
      gracePeriod,
    ]);
  });

  it.each([
    [
      'is no longer retained',
      () =>
        Object.assign(objects.old.spec, {
          persistentVolumeReclaimPolicy: 'Delete',
        }),
    ],
    ['is Terminating', () => Object.assign(objects.new.metadata, TERMINATING)],
    [
      'is reserved for another PVC',
      () => Object.assign(objects.new.spec.claimRef, { name: 'other' }),
    ],
    ['is gone', () => delete objects.new],
  ])('deletes nothing if one volume %s', async (_, change) => {
    change();
    await expect(swap()).rejects.toThrow('no longer retained or reserved');
    expect(context.writes).toEqual([]);
  });

  it('deletes nothing if a volume cannot be read', async () => {
    objects.old = new GatewayError('timeout', 'Timed out.');
    await expect(swap()).rejects.toThrow('Timed out.');
    expect(context.writes).toEqual([]);
  });

  it('keeps a PVC that got a volume after the approval', async () => {
    await expect(swap({ volume: undefined })).rejects.toThrow(
      'no longer retained',
    );
    expect(context.writes).toEqual([]);
  });

  it.each([
    ['recreated', 'metadata', { uid: 'other' }],
    ['updated', 'status', { updateRevision: 'db-2' }],
  ])('deletes nothing if the StatefulSet was %s', async (_, part, change) => {
    Object.assign(objects.db[part], change);
    await expect(swap()).rejects.toThrow('changed or deleted');
    expect(context.writes).toEqual([]);
  });

  it('keeps a pod that already has the new PVC', async () => {
    objects[CLAIM].metadata.uid = 'successor';
    await swap();
    expect(context.writes).toEqual([]);
  });
});
