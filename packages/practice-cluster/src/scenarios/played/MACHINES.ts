import { ROLES, Scenario } from '../Scenario';
import {
  drain,
  drainAll,
  halt,
  lose,
  loseClaims,
  node,
  resume,
  tell,
  watch,
} from './steps';

/** Nodes, their network, storage and processes fail. @internal */
export const MACHINES: readonly Scenario[] = [
  {
    name: 'node-stopped',
    title: 'The kubelet under a follower stops, and comes back',
    data: 'claim',
    steps: [
      node('stop', 'follower-1'),
      watch(60),
      node('start', 'follower-1'),
      watch(80),
    ],
    tells: [
      tell('NodeLost', 25),
      tell('TerminatingStuck', 55),
      tell('Healing', 10, 60),
      tell('Healthy', 45, 60),
    ],
  },
  {
    name: 'node-without-power',
    title: 'The node of a follower loses its power, and gets it back',
    data: 'claim',
    steps: [
      node('power-cut', 'follower-1'),
      watch(80),
      node('start', 'follower-1'),
      watch(70),
    ],
    tells: [
      tell('NodeLost', 25),
      tell('TerminatingStuck', 55),
      tell('Healing', 10, 80),
      tell('Healthy', 45, 80),
    ],
  },
  {
    name: 'two-nodes-without-power',
    title: 'The nodes of both followers lose their power, and get it back',
    data: 'claim',
    steps: [
      node('power-cut', 'follower-1'),
      node('power-cut', 'follower-2'),
      watch(80),
      node('start', 'follower-1'),
      node('start', 'follower-2'),
      watch(70),
    ],
    tells: [tell('QuorumAway', 15), tell('Healthy', 60, 80)],
    // One of them is back a moment before the other, and with it the quorum.
    may: ['NodeLost', 'TerminatingStuck'],
    // The server that returns after the election must be promoted to voter
    // again.
    otherwise: {
      steps: [
        node('power-cut', 'follower-1'),
        node('power-cut', 'follower-2'),
        watch(80),
        node('start', 'follower-1'),
        watch(4),
        node('start', 'follower-2'),
        watch(70),
      ],
      tells: [tell('QuorumAway', 15), tell('Healthy', 60, 80)],
      may: ['NodeLost', 'TerminatingStuck'],
    },
  },
  {
    name: 'leader-without-power',
    title: 'The node of the leader loses its power, and gets it back',
    data: 'claim',
    steps: [
      node('power-cut', 'leader'),
      watch(80),
      node('start', 'leader'),
      watch(70),
    ],
    tells: [
      tell('NodeLost', 25),
      tell('TerminatingStuck', 55),
      tell('Healing', 10, 80),
      tell('Healthy', 45, 80),
    ],
  },
  {
    name: 'node-lost-pod-released',
    title: 'The pod of a lost node is deleted by force',
    data: 'container',
    steps: [
      node('power-cut', 'follower-1'),
      watch(60),
      lose('follower-1'),
      watch(20),
      node('start', 'follower-1'),
      watch(60),
    ],
    tells: [
      tell('NodeLost', 25),
      tell('TerminatingStuck', 55),
      tell('Healing', 10, 60),
      tell('Healthy', 45, 80),
    ],
  },
  {
    name: 'server-without-pod',
    title: 'A server runs on without its pod, as no kubelet ends it',
    data: 'container',
    steps: [
      node('stop', 'follower-1'),
      // Before, the scheduler would give the next pod the same node.
      watch(28),
      lose('follower-1'),
      watch(32),
      node('start', 'follower-1'),
      watch(120),
    ],
    tells: [
      tell('NodeLost', 25),
      tell('Healing', 10, 28),
      // Its replacement takes up to two minutes, as after any loss without a
      // volume.
      tell('Healthy', 120, 60),
    ],
  },
  {
    name: 'node-gone',
    title: 'The node of a follower is gone',
    data: 'claim',
    question: { type: 'lose-node', of: 'follower-1' },
    steps: [node('power-cut', 'follower-1'), watch(60)],
    tells: [tell('NodeLost', 25), tell('TerminatingStuck', 55)],
  },
  {
    name: 'follower-unplugged',
    title: 'A follower is cut off for a while, and comes back',
    data: 'claim',
    steps: [
      node('unplug', 'follower-1'),
      // Its pod would be evicted after twice as long.
      watch(20),
      node('plug', 'follower-1'),
      watch(90),
    ],
    tells: [tell('Healing', 10, 20), tell('Healthy', 45, 20)],
    // Kubernetes detects the partition at about the time it ends.
    may: ['NodeLost'],
  },
  {
    name: 'node-drained',
    title: 'The node of a follower is drained',
    data: 'claim',
    question: { type: 'drain-node', of: 'follower-1' },
    // An unschedulable pod requires action only after a minute.
    steps: [drain('follower-1'), watch(90)],
    tells: [tell('Healing', 5), tell('VolumeUnavailable', 85)],
  },
  {
    name: 'node-drained-without-volume',
    title: 'The node of a follower without a volume is drained',
    data: 'container',
    question: { type: 'drain-node', of: 'follower-1' },
    steps: [drain('follower-1'), watch(90)],
    tells: [tell('Healing', 5), tell('PendingByAntiAffinity', 85)],
  },
  {
    name: 'all-nodes-drained',
    title: 'All nodes are drained in turn, in the order that is told',
    data: 'container',
    steps: [drainAll, watch(20)],
    // The leader is drained too, and transfers leadership.
    tells: [tell('Healing'), tell('Healthy')],
  },
  {
    name: 'drain-held',
    title: 'A second node is drained while the server of the first is away',
    data: 'claim',
    // By then it is known that its pod finds no other node.
    given: [drain('follower-1'), watch(90)],
    question: { type: 'drain-node', of: 'follower-2' },
    steps: [drain('follower-2'), watch(20)],
    tells: [tell('VolumeUnavailable', 5)],
  },
  {
    name: 'server-hangs',
    title: 'A server runs on and answers nobody, and then goes on',
    data: 'claim',
    steps: [halt('follower-1'), watch(110), resume('follower-1'), watch(60)],
    tells: [
      tell('MemberFailed', 75),
      tell('Healing', 10, 110),
      tell('Healthy', 45, 110),
    ],
  },
  {
    name: 'one-without-raft',
    title: 'A server is cut off from the port by which the others vote',
    data: 'claim',
    steps: [
      node('block-raft', 'follower-1'),
      watch(40),
      node('unblock-raft', 'follower-1'),
      watch(40),
    ],
    tells: [tell('ViewsDisagree', 30), tell('Healthy', 20, 40)],
  },
  {
    name: 'all-without-raft',
    title: 'No server reaches the port by which the others vote',
    data: 'claim',
    steps: [
      ...ROLES.map(role => node('block-raft', role)),
      watch(90),
      ...ROLES.map(role => node('unblock-raft', role)),
      watch(40),
    ],
    tells: [tell('NoLeader', 80), tell('Healthy', 30, 90)],
  },
  {
    name: 'storage-off',
    title: 'A server loses its claim where no storage provider is',
    data: 'claim',
    steps: [
      { do: 'storage', on: false },
      loseClaims('follower-1'),
      lose('follower-1'),
      watch(60),
      { do: 'storage', on: true },
      // A provisioner that saw the PVC before the StorageClass retries after 30
      // s.
      watch(50),
    ],
    tells: [
      tell('VolumeUnavailable', 5),
      tell('Healing', 40, 60),
      tell('Healthy', 70, 60),
    ],
  },
];
