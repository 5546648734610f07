import { Scenario } from '../Scenario';
import { cutShort, rollOut, scale, tell, watch } from './steps';

/** The StatefulSet is changed. @internal */
export const CHANGES: readonly Scenario[] = [
  {
    name: 'rolled-out',
    title: 'All servers without volumes are replaced by a roll-out',
    data: 'container',
    leader: 'consul-0',
    question: { type: 'roll-out' },
    steps: [
      {
        do: 'patch-set',
        patch: {
          spec: { template: { metadata: { annotations: { rolled: 'out' } } } },
        },
      },
      watch(100),
    ],
    tells: [tell('RollingUpdate', 5), tell('Healthy', 80)],
    // The rollout does not wait for a new server to become a voter before it
    // replaces the next.
    otherwise: { tells: [tell('RollingUpdate', 5), tell('QuorumLost', 60)] },
  },
  {
    name: 'scaled-down',
    title: 'Three servers become one',
    data: 'container',
    leader: 'consul-0',
    question: { type: 'scale', replicas: 1 },
    steps: [scale(1), watch(50)],
    tells: [tell('Scaling', 5), tell('Healthy', 40)],
    otherwise: {
      steps: [scale(2), watch(14), cutShort('follower-1'), scale(1), watch(36)],
      tells: [tell('Scaling', 5), tell('QuorumLost', 15, 14)],
    },
  },
  {
    name: 'bad-image',
    title: 'A roll-out of an image that does not exist',
    data: 'container',
    leader: 'consul-0',
    steps: [rollOut({ image: 'hashicorp/consul:0.0.0-none' }), watch(70)],
    tells: [tell('RollingUpdate', 5), tell('RolloutStuck', 20)],
  },
  {
    name: 'crash-loop',
    title: 'A roll-out of servers that end at once',
    data: 'container',
    leader: 'consul-0',
    steps: [
      // Otherwise a briefly ready server could let the rollout replace the next
      // one.
      rollOut({ args: ['agent', '-nonsense'] }, { minReadySeconds: 10 }),
      watch(80),
    ],
    tells: [tell('RollingUpdate', 5), tell('RolloutStuck', 20)],
  },
];
