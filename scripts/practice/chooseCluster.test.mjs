import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chooseCluster } from './chooseCluster.mjs';

const [ONE, OTHER] = [4001, 4002].map(port => ({
  url: `http://127.0.0.1:${port}`,
  kubeconfig: `/run/${port}/practice.kubeconfig`,
}));

test('the only cluster that runs is meant', () => {
  assert.equal(chooseCluster([ONE]), ONE);
  assert.equal(chooseCluster([ONE], 4001), ONE);
});

test('of several the port names one', () => {
  assert.equal(chooseCluster([ONE, OTHER], 4002), OTHER);
});

test('where it is not clear nothing fails, and the clusters are listed', () => {
  const list = /--port 4001 .*4001\/practice\.kubeconfig\n +--port 4002 /;
  for (const [port, expected] of [
    [undefined, /^Several practice clusters are running/],
    [4003, /^No practice cluster is running on port 4003/],
  ]) {
    assert.throws(
      () => chooseCluster([ONE, OTHER], port),
      ({ name, message }) =>
        name === 'Problem' && expected.test(message) && list.test(message),
    );
  }
});

test('without any cluster it says how to start one', () => {
  assert.throws(() => chooseCluster([]), /Start one .* "npm start"/);
});
