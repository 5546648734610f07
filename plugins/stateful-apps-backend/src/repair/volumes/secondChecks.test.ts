import { ANNOTATION_PREPARED_FOR } from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { actionContext } from '../../__testUtils__/actionContext';
import { reserve, setPolicyIfBound } from './binding';
import { createClaims } from './claims';
import { handOver } from './prepareSwap';
import { recreateSet } from './recreateSet';
import { swapVolumes } from './swap';

const CLAIM = 'data-db-0';
const TERMINATING = { deletionTimestamp: '2026-11-22T10:00:00Z' };
const SWAP = {
  claim: CLAIM,
  claimUid: 'claim',
  pod: 'db-0',
  volume: 'old',
  source: 'staged',
};

const volume = claimRef => ({
  metadata: { resourceVersion: '7' },
  spec: { persistentVolumeReclaimPolicy: 'Retain', claimRef },
  status: { phase: claimRef.uid ? 'Bound' : 'Available' },
});

let context;
let objects;
beforeEach(() => {
  context = actionContext({
    [CLAIM]: {
      metadata: { uid: 'claim' },
      spec: { volumeName: 'old' },
      status: { phase: 'Bound' },
    },
    'db-0': { metadata: { uid: 'pod' }, spec: { nodeName: 'a' } },
    old: volume({ name: CLAIM, uid: 'claim' }),
    new: volume({ name: CLAIM }),
  });
  context.run.steps.push({
    notes: [{ incoming: { claim: CLAIM, volume: 'new' } }],
  });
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

  it.each([
    ['deletes the source PVC of the incoming volume', 'new', ['delete staged']],
    ['keeps a source PVC that has another volume', 'other', []],
  ])('%s', async (_, volumeName, writes) => {
    objects.staged = { metadata: { uid: 'staged' }, spec: { volumeName } };
    await handOver(context, SWAP);
    expect(context.writes).toEqual(writes);
  });
});

describe('the reclaim policy Delete', () => {
  const setPolicy = () => setPolicyIfBound(context, 'old', CLAIM, 'Delete');

  it('is set only on the version of the volume that was read', async () => {
    await setPolicy();
    expect(context.gateway.patchObject.mock.lastCall[1]).toEqual({
      metadata: { resourceVersion: '7' },
      spec: { persistentVolumeReclaimPolicy: 'Delete' },
    });
  });

  it.each([
    ['is Terminating', 'metadata', TERMINATING],
    ['was recreated', 'metadata', { uid: 'other' }],
    ['has another volume', 'spec', { volumeName: 'new' }],
  ])('is not set if the PVC %s', async (_, part, change) => {
    Object.assign(objects[CLAIM][part], change);
    await expect(setPolicy()).rejects.toThrow('Keep the reclaim policy Retain');
    expect(context.writes).toEqual([]);
  });
});

it.each([
  ['belongs to another PVC', volume({ name: 'other' }), 'no longer belongs'],
  [
    'is still bound',
    volume({ name: 'staged', uid: 'staged' }),
    'has not released',
  ],
  [
    'is Terminating',
    { ...volume({ name: 'staged' }), metadata: TERMINATING },
    'is being deleted',
  ],
])('does not reserve a volume that %s', async (_, found, message) => {
  objects.new = found;
  await expect(
    reserve(context, 'new', CLAIM, { name: 'staged' }),
  ).rejects.toThrow(message);
  expect(context.writes).toEqual([]);
});

it('deletes only the prepared PVCs if another PVC has taken a name', async () => {
  const annotations = { [ANNOTATION_PREPARED_FOR]: context.run.setUid };
  objects['data-db-1'] = { metadata: { uid: 'prepared', annotations } };
  const claims = [{ claim: 'data-db-1' }, { claim: CLAIM }];
  await expect(
    createClaims({ claims, isBoundLater: true }, context),
  ).rejects.toThrow(`Another PVC has the name ${CLAIM}`);
  expect(context.writes).toEqual(['delete data-db-1']);
});

describe('recreating a StatefulSet', () => {
  const recreate = () =>
    recreateSet(
      {
        setUid: context.run.setUid,
        generation: 1,
        storage: {
          volume: 'data',
          size: '1Gi',
          container: 'main',
          mountPath: '/data',
        },
      },
      context,
    );

  beforeEach(() => {
    context.recreations = { announce: async () => 'id' };
    context.backups = { save: jest.fn(), read: jest.fn() };
  });

  it('deletes nothing if it was changed after the approval', async () => {
    objects.db.metadata.generation = 2;
    await expect(recreate()).rejects.toThrow('changed after the approval');
    expect(context.writes).toEqual([]);
  });

  it('deletes nothing if the saved manifest is damaged', async () => {
    context.backups.save = (_hold, _file, _bytes, verify) => verify(['{']);
    await expect(recreate()).rejects.toThrow('could not be read back');
    expect(context.writes).toEqual([]);
  });

  it('is retried if the database fails while the StatefulSet is absent', async () => {
    delete objects.db;
    context.backups.read.mockRejectedValue(new Error('Down.'));
    await expect(recreate()).rejects.toMatchObject({
      name: 'UnconfirmedError',
    });
  });
});
