import { ROLES, Scenario } from '../Scenario';
import {
  cutShort,
  ifDeleted,
  ifLost,
  lose,
  loseClaims,
  stop,
  tell,
  watch,
} from './steps';

/** Pods, containers and PVCs are lost. @internal */
export const LOSSES: readonly Scenario[] = [
  {
    name: 'one-leaves',
    title: 'One server is stopped gracefully',
    data: 'container',
    question: ifDeleted('follower-1'),
    steps: [stop('follower-1'), watch(70)],
    tells: [tell('Healing', 5), tell('Healthy', 45)],
  },
  {
    name: 'one-lost',
    title: 'One server is lost at once',
    data: 'container',
    question: ifLost('follower-1'),
    steps: [lose('follower-1'), watch(110)],
    tells: [tell('Healing', 5), tell('Healthy', 90)],
  },
  {
    name: 'leader-lost',
    title: 'The leader is lost at once',
    data: 'container',
    question: ifLost('leader'),
    steps: [lose('leader'), watch(110)],
    tells: [tell('Healing', 5), tell('Healthy', 90)],
  },
  {
    name: 'one-restarts',
    title: 'A container without a volume ends and starts again',
    data: 'container',
    steps: [{ do: 'kill', who: ['follower-1'] }, watch(50)],
    tells: [tell('Healing', 5), tell('Healthy', 30)],
  },
  {
    name: 'two-lost',
    title: 'Two servers without volumes are lost',
    data: 'container',
    question: ifLost('follower-1', 'follower-2'),
    steps: [lose('follower-1', 'follower-2'), watch(100)],
    tells: [tell('QuorumLost', 10)],
  },
  {
    name: 'two-leave',
    title: 'Two servers are stopped gracefully at the same time',
    data: 'container',
    question: ifDeleted('follower-1', 'follower-2'),
    steps: [stop('follower-1', 'follower-2'), watch(70)],
    tells: [tell('Healing', 5), tell('Healthy', 50)],
    otherwise: {
      steps: [cutShort('follower-1', 'follower-2'), watch(70)],
      tells: [tell('QuorumLost', 15)],
    },
  },
  {
    name: 'two-lost-one-after-the-other',
    title: 'A second server is lost before the first one is back',
    data: 'container',
    steps: [lose('follower-1'), watch(14), lose('leader'), watch(90)],
    tells: [tell('Healing', 5), tell('QuorumLost', 10, 14)],
    // Autopilot checks every 10 s, and may not have removed the first one yet.
    otherwise: {
      steps: [lose('follower-1'), watch(4), lose('leader'), watch(90)],
      tells: [tell('Healing', 5), tell('QuorumLost', 10, 4)],
    },
  },
  {
    name: 'all-lost',
    title: 'All servers without volumes are lost',
    data: 'container',
    question: ifLost(...ROLES),
    steps: [lose(...ROLES), watch(60)],
    tells: [tell('AllLost', 5), tell('RecreatedEmpty', 15)],
  },
  {
    name: 'all-leave',
    title: 'All servers without volumes are stopped gracefully',
    data: 'container',
    question: ifDeleted(...ROLES),
    steps: [stop(...ROLES), watch(70)],
    tells: [tell('AllLost', 20), tell('RecreatedEmpty', 30)],
    // The last one holds the data for a moment.
    may: ['QuorumLost'],
    // The leader transfers leadership if another server has not begun to leave.
    otherwise: {
      steps: [
        stop('follower-1', 'follower-2'),
        watch(1),
        stop('leader'),
        watch(70),
      ],
      tells: [tell('AllLost', 20), tell('RecreatedEmpty', 30)],
      may: ['QuorumLost'],
    },
  },
  {
    name: 'two-lost-emptydir',
    title: 'Two servers with an emptyDir are lost',
    data: 'emptyDir',
    question: ifLost('follower-1', 'follower-2'),
    steps: [lose('follower-1', 'follower-2'), watch(80)],
    tells: [tell('QuorumLost', 10)],
  },
  {
    name: 'one-lost-with-claims',
    title: 'One server with a claim is lost',
    data: 'claim',
    question: ifLost('follower-1'),
    steps: [lose('follower-1'), watch(90)],
    tells: [tell('Healing', 5), tell('Healthy', 90)],
  },
  {
    name: 'two-lost-with-claims',
    title: 'Two servers are lost, their claims are not',
    data: 'claim',
    question: ifLost('follower-1', 'follower-2'),
    steps: [lose('follower-1', 'follower-2'), watch(110)],
    tells: [tell('Healthy', 90)],
    // The servers are back before every member has noticed the loss.
    may: ['QuorumAway'],
  },
  {
    name: 'two-lost-and-their-claims',
    title: 'Two servers are lost with their claims',
    data: 'claim',
    steps: [
      loseClaims('follower-1', 'follower-2'),
      lose('follower-1', 'follower-2'),
      watch(90),
    ],
    tells: [tell('QuorumLost', 10)],
  },
  {
    name: 'all-lost-with-claims',
    title: 'All servers are lost, their claims are not',
    data: 'claim',
    question: ifLost(...ROLES),
    steps: [lose(...ROLES), watch(100)],
    tells: [tell('QuorumAway', 5), tell('Healthy', 30)],
  },
  {
    name: 'all-leave-with-claims',
    title: 'All servers with claims are stopped gracefully',
    data: 'claim',
    question: ifDeleted(...ROLES),
    steps: [stop(...ROLES), watch(110)],
    tells: [tell('QuorumAway', 20), tell('Healthy', 70)],
    // The leader transfers leadership if another server has not begun to leave.
    otherwise: {
      steps: [
        stop('follower-1', 'follower-2'),
        watch(1),
        stop('leader'),
        watch(110),
      ],
      tells: [tell('QuorumAway', 20), tell('Healthy', 70)],
    },
  },
  {
    name: 'leave-cut-short',
    title: 'A server is killed while it takes its leave',
    data: 'container',
    steps: [cutShort('follower-1'), watch(110)],
    tells: [tell('Healing', 5), tell('LeaveCutShort', 10), tell('Healthy', 90)],
  },
];
