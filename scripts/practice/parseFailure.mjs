import { parseArgs } from 'node:util';
import { Problem } from '../lib/Problem.mjs';
import { readPort } from '../lib/readOptions.mjs';

/** The namespace of the sample apps. */
const NAMESPACE = 'course';

const NODE_STATES = {
  start: 'running',
  plug: 'running',
  unplug: 'unplugged',
  stop: 'kubelet-stopped',
  'block-raft': 'raft-blocked',
  'unblock-raft': 'running',
};

export const USAGE = `Inject a failure into the running practice cluster:
  pod delete [--force] NAME...      delete pods
  node stop [--hard] NODE           stop its kubelet; --hard: cut its power
  node start NODE
  node add NODE                     add an empty node, such as node-4
  node unplug NODE                  disconnect its network
  node plug NODE
  node block-raft NODE              block Consul's port 8300; gossip continues
  node unblock-raft NODE
  storage off | storage on          stop or start the volume provisioner
  volume fill PVC [PERCENT]         fill it (default: 100); 0 frees the space
If several clusters are running, select one with --port PORT.`;

/** The first arguments that select a failure command. */
export const SUBJECTS = ['pod', 'node', 'storage', 'volume'];

/**
 * Translates a command line into API requests: pod deletions, or a patch of a
 * PVC or of the ConfigMap `kube-system/failures`. `port` selects the cluster, if given.
 */
export function parseFailure(args) {
  const { values, positionals } = read(args);
  return {
    port: values.port && readPort(values.port, '--port'),
    requests: requestsFor(positionals, values),
  };
}

function requestsFor([subject, verb, ...names], values) {
  if (subject === 'pod' && verb === 'delete' && names.length > 0) {
    return names.map(name => ({
      said: `${name}: deleted`,
      method: 'DELETE',
      path: `/api/v1/namespaces/${NAMESPACE}/pods/${encodeURIComponent(name)}`,
      body: values.force ? { gracePeriodSeconds: 0 } : {},
    }));
  }
  if (subject === 'node' && Object.hasOwn(NODE_STATES, verb ?? '')) {
    const state =
      values.hard && verb === 'stop' ? 'power-cut' : NODE_STATES[verb];
    if (names.length === 1) return [change(names[0], state)];
  }
  if (subject === 'node' && verb === 'add' && names.length === 1) {
    return [addNode(names[0])];
  }
  if (subject === 'storage' && ['on', 'off'].includes(verb) && !names.length) {
    return [change('storage', verb)];
  }
  if (
    subject === 'volume' &&
    verb === 'fill' &&
    [1, 2].includes(names.length)
  ) {
    const percent = /^(100|\d\d?)%?$/.exec(names[1] ?? '100')?.[1];
    if (percent) return [fill(names[0], percent)];
  }
  throw new Problem(USAGE);
}

function read(args) {
  try {
    return parseArgs({
      args,
      allowPositionals: true,
      options: {
        force: { type: 'boolean' },
        hard: { type: 'boolean' },
        port: { type: 'string' },
      },
    });
  } catch (cause) {
    throw new Problem(USAGE, { cause });
  }
}

function fill(claim, percent) {
  return {
    said: `${claim}: filled to ${percent}%`,
    method: 'PATCH',
    path: `/api/v1/namespaces/${NAMESPACE}/persistentvolumeclaims/${encodeURIComponent(claim)}`,
    body: { metadata: { annotations: { 'practice-cluster/fill': percent } } },
  };
}

function addNode(name) {
  return {
    ...change(name, 'new'),
    said: `${name}: running`,
    isDone: ({ data }) => data[name] === 'running',
    refusal: `Cannot add ${name}. Choose an unused name from node-4 to node-99.`,
  };
}

function change(name, state) {
  return {
    said: `${name}: ${state}`,
    method: 'PATCH',
    path: '/api/v1/namespaces/kube-system/configmaps/failures',
    body: { data: { [name]: state } },
    /** The cluster reverts keys and values that it does not know. */
    isDone: ({ data }) => data[name] === state,
  };
}
