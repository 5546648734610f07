import { Scenario } from '../Scenario';
import { lose, loseClaims, repair, rollOut, tell, watch } from './steps';

/** Scenarios in which an operator follows a repair plan. @internal */
export const REPAIRS: readonly Scenario[] = [
  {
    name: 'two-lost-repaired',
    title: 'Two servers without volumes are lost, and the plan is followed',
    data: 'container',
    steps: [
      lose('follower-1', 'follower-2'),
      repair({ repair: 'quorum' }),
      watch(90),
    ],
    tells: [tell('QuorumLost', 10), tell('Healthy')],
    // The plan forms an empty cluster and restores the data into it.
    // Clients stay blocked until the operator has run its last command.
    may: ['AllLost', 'RecreatedEmpty', 'OperationUnfinished'],
  },
  {
    name: 'two-lost-emptydir-repaired',
    title: 'Two servers with an emptyDir are lost, and the plan is followed',
    data: 'emptyDir',
    steps: [
      lose('follower-1', 'follower-2'),
      repair({ repair: 'quorum' }),
      watch(90),
    ],
    tells: [tell('QuorumLost', 10), tell('Healing'), tell('Healthy')],
  },
  {
    name: 'two-lost-and-their-claims-repaired',
    title: 'Two servers are lost with their claims, and the plan is followed',
    data: 'claim',
    steps: [
      loseClaims('follower-1', 'follower-2'),
      lose('follower-1', 'follower-2'),
      repair({ repair: 'quorum' }),
      watch(40),
    ],
    tells: [tell('QuorumLost', 10), tell('Healing'), tell('Healthy')],
  },
  {
    name: 'volume-refreshed',
    title: 'A server starts anew on an empty claim, by its plan',
    data: 'claim',
    steps: [
      watch(20),
      repair({ repair: 'refresh-volume', of: 'follower-1' }),
      watch(60),
    ],
    tells: [tell('Healing'), tell('Healthy')],
  },
  {
    name: 'leader-replaced',
    title: 'The leader hands over and is replaced, by its plan',
    data: 'claim',
    steps: [
      watch(20),
      repair({ repair: 'restart-pod', of: 'leader' }),
      watch(60),
    ],
    tells: [tell('Healing'), tell('Healthy')],
  },
  {
    name: 'restarted',
    title: 'All servers are restarted one after the other, by the plan',
    data: 'container',
    steps: [watch(20), repair({ repair: 'restart' }), watch(60)],
    tells: [tell('Healing'), tell('Healthy')],
  },
  {
    name: 'rolled-back',
    title:
      'A roll-out of an image that does not exist is taken back, by the plan',
    data: 'container',
    steps: [
      rollOut({ image: 'hashicorp/consul:0.0.0-none' }),
      watch(70),
      repair({ repair: 'roll-back' }),
      watch(60),
    ],
    tells: [
      tell('RollingUpdate', 5),
      tell('RolloutStuck', 20),
      tell('Healing'),
      tell('Healthy'),
    ],
  },
];
