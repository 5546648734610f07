import { AppInputs, projectObject } from '../common';

export const NO_ROOM = '0/3 nodes are available: 3 Insufficient memory.';

/** The time so many seconds before the inputs. */
export const ago = ({ now }: AppInputs, seconds: number): string =>
  new Date(Date.parse(now) - seconds * 1000).toISOString();

/** Replaces a replica's pod with one that has been Pending for so many seconds: without a node if there is a `message`. */
export function makePending(inputs, ordinal, seconds, message?) {
  const pod = inputs.pods.find(it => it.ordinal === ordinal);
  const at = ago(inputs, seconds);
  inputs.probes.delete(pod.uid);
  return Object.assign(pod, {
    phase: 'Pending',
    creationTimestamp: at,
    startTime: message ? undefined : at,
    nodeName: message ? undefined : pod.nodeName,
    podIP: undefined,
    containers: [],
    conditions: [
      {
        type: 'PodScheduled',
        status: message ? 'False' : 'True',
        lastTransitionTime: at,
        ...(message && { reason: 'Unschedulable', message }),
      },
    ],
  });
}

/** Adds an event about a pod or a PVC, first and last reported so many seconds ago. */
export function report(inputs, object, reason, message, first, last = first) {
  const name = `event-${inputs.events.length}`;
  inputs.events.push(
    projectObject('events', {
      metadata: { name, uid: name, namespace: object.namespace },
      involvedObject: {
        kind: object.accessModes ? 'PersistentVolumeClaim' : 'Pod',
        name: object.name,
        uid: object.uid,
      },
      type: reason.includes('Failed') ? 'Warning' : 'Normal',
      reason,
      message,
      firstTimestamp: ago(inputs, first),
      lastTimestamp: ago(inputs, last),
    }),
  );
  return inputs;
}

/** Lets any node mount the app's volumes. */
export function unpinned(inputs) {
  for (const it of inputs.persistentVolumes) delete it.pinnedToNodes;
  return inputs;
}

/** A replica whose pod has waited so many seconds for an announced node. */
export function awaitingNode(
  inputs,
  ordinal,
  seconds,
  reason = 'TriggeredScaleUp',
  message = NO_ROOM,
) {
  const pod = makePending(inputs, ordinal, seconds, message);
  return report(unpinned(inputs), pod, reason, 'A node is coming', seconds, 0);
}
