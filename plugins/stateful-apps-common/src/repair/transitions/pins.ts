import { AppInputs, PodPin, RepairAction, ServerPin } from '../../model';

/** Every pod and process that an action means. */
export function pinsOf(
  action: RepairAction | undefined,
): Array<PodPin | ServerPin> {
  if (!action) return [];
  if ('servers' in action) return action.servers;
  if ('server' in action) return [action.server];
  return 'pods' in action ? action.pods : [];
}

/**
 * What has become of a pod or process that is another by now.
 *
 * @param mayEnd - whether it is still the same while its pod is being deleted.
 */
export function describePinChange(
  { pods, probes }: AppInputs,
  pin: PodPin | ServerPin,
  mayEnd: boolean,
): string | undefined {
  const pod = pods.find(({ uid }) => uid === pin.podUid);
  if (!pod || (pod.deletionTimestamp && !mayEnd)) {
    return `${pin.pod} was replaced.`;
  }
  if (!('containerId' in pin)) return undefined;
  const container = pod.containers.find(({ name }) => name === pin.container);
  if (container?.containerId !== pin.containerId) {
    return `The container of ${pin.pod} was restarted.`;
  }
  const probe = probes.get(pod.uid);
  const nodeId = probe?.kind === 'consul' ? probe.nodeId : undefined;
  return nodeId && nodeId !== pin.nodeId
    ? `${pin.pod} now runs another server.`
    : undefined;
}

/** Whether one of the pods or processes that these actions mean is another by now. */
export function findChangedPin(
  inputs: AppInputs,
  actions: ReadonlyArray<RepairAction | undefined>,
): string | undefined {
  for (const action of actions) {
    // A pod is let go by force because it is being deleted and does not end.
    const mayEnd =
      action?.type === 'delete-pods' && action.gracePeriodSeconds === 0;
    for (const pin of pinsOf(action)) {
      const moved = describePinChange(inputs, pin, mayEnd);
      if (moved) return moved;
    }
  }
  return undefined;
}
