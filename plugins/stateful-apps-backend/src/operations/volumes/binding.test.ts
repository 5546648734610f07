import {
  CLAIM,
  swapContext,
  TERMINATING,
  volume,
} from './__testUtils__/swapContext';
import { reserve, setPolicyIfBound } from './binding';

let context;
let objects;
beforeEach(() => {
  context = swapContext();
  objects = context.objects;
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
