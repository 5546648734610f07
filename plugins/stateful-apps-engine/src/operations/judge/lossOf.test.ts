import { loadFixture } from '../../__fixtures__';
import { chartApp } from '../../__testUtils__/chartApp';
import { createOperationCase } from '../facts/OperationCase';
import { lossOf } from './lossOf';

const ROUND = {
  stopped: [],
  started: [],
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

it('is of pages only while no PVC or other data is lost', () => {
  const subject = createOperationCase(chartApp({ image: 'nginx', claims: {} }));
  const round = { ...ROUND, stopped: subject.context.slots };
  const loss = (change, stated?) =>
    lossOf(subject, [{ ...round, ...change }], stated);
  expect(loss({}).isPagesOnly).toBe(true);
  expect(loss({ deletedClaims: ['www-db-0'] }).isPagesOnly).toBeUndefined();
  expect(loss({}, { sentence: 'Lost.' }).isPagesOnly).toBeUndefined();
});

it('has no edits of a web server that never started', () => {
  const inputs = chartApp({ image: 'nginx', claims: {} });
  const loss = () => {
    const subject = createOperationCase(inputs);
    return lossOf(subject, [{ ...ROUND, stopped: subject.context.slots }]);
  };
  expect(loss()).toMatchObject({ isPagesOnly: true });
  const [pod] = inputs.pods;
  pod.phase = 'Pending';
  Object.assign(pod.containers[0], {
    state: 'waiting',
    containerId: undefined,
  });
  expect(loss()).toBeUndefined();
  pod.containers[0].restartCount = 1;
  expect(loss().sentence).toContain('Edits to the pages of db-0 are lost');
});
