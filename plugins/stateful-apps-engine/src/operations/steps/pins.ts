import { AppInputs, PodPin, RepairAction, ServerPin } from '../../common';

/** Every pod and process that an action targets. */
export function pinsOf(
  action: RepairAction | undefined,
): Array<PodPin | ServerPin> {
  if (!action) return [];
  if ('servers' in action) return action.servers;
  if ('server' in action) return [action.server];
  return 'pods' in action ? action.pods : [];
}

/**
 * Describes how a targeted pod or process has changed, if it has.
 *
 * @param mayEnd - Whether a terminating pod counts as unchanged.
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

/** Describes the first target of these actions that has changed, if any has. */
export function findChangedPin(
  inputs: AppInputs,
  actions: ReadonlyArray<RepairAction | undefined>,
): string | undefined {
  for (const action of actions) {
    // The target of a force-delete is usually stuck in Terminating.
    const mayEnd =
      action?.type === 'delete-pods' && action.gracePeriodSeconds === 0;
    for (const pin of pinsOf(action)) {
      const moved = describePinChange(inputs, pin, mayEnd);
      if (moved) return moved;
    }
  }
  return undefined;
}
