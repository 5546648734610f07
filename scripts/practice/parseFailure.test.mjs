import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseFailure } from './parseFailure.mjs';

const asked = line =>
  parseFailure(line.split(' ')).requests.map(({ method, path, body }) => [
    method,
    path.split('/').slice(-2).join('/'),
    body,
  ]);

test('pods are deleted, several at once, with grace or without', () => {
  assert.deepEqual(asked('pod delete consul-0'), [
    ['DELETE', 'pods/consul-0', {}],
  ]);
  assert.deepEqual(asked('pod delete --force consul-0 consul-1'), [
    ['DELETE', 'pods/consul-0', { gracePeriodSeconds: 0 }],
    ['DELETE', 'pods/consul-1', { gracePeriodSeconds: 0 }],
  ]);
});

test('nodes and storage are lines of a ConfigMap', () => {
  const states = {
    'node stop node-2': { 'node-2': 'kubelet-stopped' },
    'node stop --hard node-2': { 'node-2': 'power-cut' },
    'node start node-2': { 'node-2': 'running' },
    'node add node-4': { 'node-4': 'new' },
    'node unplug node-2': { 'node-2': 'unplugged' },
    'node plug node-2': { 'node-2': 'running' },
    'node block-raft node-2': { 'node-2': 'raft-blocked' },
    'node unblock-raft node-2': { 'node-2': 'running' },
    'storage off': { storage: 'off' },
  };
  for (const [line, data] of Object.entries(states)) {
    assert.deepEqual(asked(line), [['PATCH', 'configmaps/failures', { data }]]);
  }
});

test('a volume is filled through an annotation of its PVC', () => {
  const filled = percent => [
    [
      'PATCH',
      'persistentvolumeclaims/www-web-1',
      { metadata: { annotations: { 'practice-cluster/fill': percent } } },
    ],
  ];
  assert.deepEqual(asked('volume fill www-web-1'), filled('100'));
  assert.deepEqual(asked('volume fill www-web-1 90%'), filled('90'));
  assert.deepEqual(asked('volume fill www-web-1 0'), filled('0'));
});

test('a port names one of several clusters', () => {
  const portOf = line => parseFailure(line.split(' ')).port;
  assert.equal(portOf('pod delete --port 4001 consul-0'), 4001);
  assert.equal(portOf('pod delete consul-0'), undefined);
  assert.throws(
    () => portOf('pod delete --port x consul-0'),
    /--port must be a number/,
  );
});

test('what it does not know is answered with what it does', () => {
  for (const line of [
    'pod',
    'pod delete',
    'node explode node-1',
    'node stop',
    'node add',
    'storage maybe',
    'volume fill',
    'volume fill www-web-1 101',
    'node stop --softly node-1',
    'node constructor node-1',
  ]) {
    assert.throws(() => asked(line), {
      name: 'Problem',
      message: /pod delete/,
    });
  }
});
