import { loadFixture } from '../../../__fixtures__';
import { createOperationCase } from '../../facts/OperationCase';
import { checkDataKept } from './dataKept';

const ROUND = {
  stopped: [],
  deletedClaims: [],
  releasedClaims: [],
  keptClaims: [],
};

it('force-deletes no pod whose Terminating PVC another node can mount', () => {
  const guardWith = (...otherNodes) => {
    const inputs = loadFixture('consul-persistent-healthy');
    const { nodeName } = inputs.pods.find(pod => pod.ordinal === 0);
    for (const claim of inputs.claims) claim.deletionTimestamp = inputs.now;
    for (const volume of inputs.persistentVolumes) {
      volume.reclaimPolicy = 'Delete';
      volume.pinnedToNodes = [nodeName, ...otherNodes];
    }
    const app = createOperationCase(inputs);
    const stopped = [app.context.slots[0]];
    return checkDataKept(app, [{ ...ROUND, stopped, isForced: true }]).guard;
  };
  expect(guardWith()).toBeUndefined();
  expect(guardWith('other')).toMatchObject({
    guard: 'DataKept',
    outcome: 'fail',
  });
});
