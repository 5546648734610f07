import { AppInputs } from '../common';

const NEW_REVISION = 'new';

/** Changes the template to an image that does not exist, which these pods have received. */
export function breakRollout(
  inputs: AppInputs,
  ...ordinals: number[]
): AppInputs {
  const { statefulSet, controllerRevisions, pods, probes, now } = inputs;
  statefulSet.status.updateRevision = NEW_REVISION;
  controllerRevisions.push({
    ...controllerRevisions[0],
    name: NEW_REVISION,
    revision: 99,
  });
  for (const pod of pods.filter(it => ordinals.includes(it.ordinal!))) {
    (probes as Map<string, unknown>).delete(pod.uid);
    Object.assign(pod, {
      revision: NEW_REVISION,
      phase: 'Pending',
      conditions: [{ type: 'Ready', status: 'False', lastTransitionTime: now }],
      containers: pod.containers.map(it => ({
        ...it,
        state: 'waiting',
        reason: 'ImagePullBackOff',
      })),
    });
  }
  return inputs;
}

/** Sets for how many seconds each pod has been ready, in a `Parallel` StatefulSet with `minReadySeconds: 600`. */
export function readyFor(inputs: AppInputs, ...seconds: number[]): AppInputs {
  Object.assign(inputs.statefulSet, {
    podManagementPolicy: 'Parallel',
    minReadySeconds: 600,
  });
  inputs.pods.forEach((pod, index) => {
    const since = new Date(Date.parse(inputs.now) - seconds[index] * 1000);
    pod.conditions = [
      {
        type: 'Ready',
        status: 'True',
        lastTransitionTime: since.toISOString(),
      },
    ];
  });
  return inputs;
}
