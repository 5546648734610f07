import { ServerPin } from '@stateful-apps/backstage-plugin-common';
import { PodObject } from './pods';

/** Whether the process in a pod is still the one that a plan means. */
export function runsAsPinned(
  { status }: PodObject,
  { container, containerId }: ServerPin,
): boolean {
  const now = status?.containerStatuses?.find(({ name }) => name === container);
  return now?.containerID === containerId && now?.state?.running !== undefined;
}
