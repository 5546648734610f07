import {
  RepairAction,
  RepairPlan,
  RepairRun,
  ServerPin,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  RepairMove,
} from '@stateful-apps/backstage-plugin-common/internal';
import { planRepair } from '@stateful-apps/engine/operations';

/** The process in a pod, as a plan pins it. */
export function pinOf({ pods, probes }: AppInputs, ordinal: number): ServerPin {
  const pod = pods.find(it => it.ordinal === ordinal)!;
  const [container] = pod.containers;
  const probe = probes.get(pod.uid);
  return {
    pod: pod.name,
    podUid: pod.uid,
    container: container.name,
    containerId: container.containerId!,
    nodeId: (probe?.kind === 'consul' && probe.nodeId) || pod.uid,
    dataPath: '/consul/data',
  };
}

/** Recovers the first two servers with `peers.json`, in their pods. */
export function recoverInPlace(inputs: AppInputs) {
  const servers = [0, 1].map(ordinal => pinOf(inputs, ordinal));
  const peers = servers.map(({ nodeId: id }, index) => ({
    id,
    address: `10.0.0.${index}:8300`,
    non_voter: index > 0,
  }));
  const actions: RepairAction[] = [
    { type: 'save-data', servers },
    { type: 'recover-peers', servers, peers },
    { type: 'verify' },
  ];
  return { servers, peers, actions };
}

/** The pod that verifies a copy of the survivor's data. */
export const RESCUE_POD = 'consul-rescue';

/** Rebuilds the cluster from the data of the first server. */
export function rebuildFrom(inputs: AppInputs): RepairAction[] {
  const [first, ...others] = [0, 1, 2].map(ordinal => pinOf(inputs, ordinal));
  const rescuePod = RESCUE_POD;
  return [
    { type: 'save-data', servers: [first] },
    { type: 'prove-copy', server: first, rescuePod, image: 'consul:1.22' },
    { type: 'hold-clients', services: ['consul'] },
    {
      type: 'delete-pods',
      pods: others.map(({ pod, podUid }) => ({ pod, podUid })),
    },
    { type: 'restore-snapshot', pod: first.pod },
    { type: 'mend-catalog', pod: first.pod, nodeIds: [others[0].nodeId] },
    { type: 'release-clients', services: ['consul'] },
    { type: 'remove-rescue', rescuePod },
  ];
}

/** A plan with exactly these actions. */
export function planOf(inputs: AppInputs, actions: RepairAction[]): RepairPlan {
  return {
    ...planRepair(inputs)!,
    steps: actions.map(action => ({
      sentence: `Do ${action.type}.`,
      commands: [],
      expects: '',
      action,
      ...((action.type === 'recover-peers' ||
        action.type === 'delete-pods') && { isPointOfNoReturn: true }),
    })),
  };
}

/** One step after another, until one fails. */
export function inOrder({ steps, isCancelled }: RepairRun): RepairMove {
  const step = steps.findIndex(it => !it.outcome || it.outcome === 'failed');
  if (step < 0) return { move: 'end', state: 'done', why: 'All is done.' };
  if (isCancelled || steps[step].outcome === 'failed') {
    const why = steps[step].notes.at(-1)?.text ?? 'It was cancelled.';
    const state = steps[step].startedAt ? 'needs-person' : 'stopped';
    return { move: 'end', state, why };
  }
  return { move: 'do', step };
}
