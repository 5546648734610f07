import { SWAP, swapContext } from './__testUtils__/swapContext';
import { handOver } from './prepareSwap';

it.each([
  ['deletes the source PVC of the incoming volume', 'new', ['delete staged']],
  ['keeps a source PVC that has another volume', 'other', []],
])('%s', async (_, volumeName, writes) => {
  const context = swapContext();
  context.objects.staged = {
    metadata: { uid: 'staged' },
    spec: { volumeName },
  };
  await handOver(context, SWAP);
  expect(context.writes).toEqual(writes);
});
