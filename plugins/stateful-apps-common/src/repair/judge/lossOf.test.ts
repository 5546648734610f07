import { loadFixture } from '../../__fixtures__';
import { createOperationCase } from '../facts/OperationCase';
import { lossOf } from './lossOf';

const ROUND = {
  stopped: [],
  deletedClaims: [],
  releasedClaims: [],
  keptClaims: [],
};

it('promises another copy only if Raft replicates every deleted PVC', () => {
  const inputs = loadFixture('consul-persistent-healthy');
  const loss = (...deletedClaims) =>
    lossOf(createOperationCase(inputs), [{ ...ROUND, deletedClaims }]);
  const [{ name }] = inputs.claims;
  expect(loss(name).hasOtherCopy).toBe(true);
  expect(loss(name, 'audit-consul-0').hasOtherCopy).toBeUndefined();
});
