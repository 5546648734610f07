import { ConsulAccess } from './ConsulAccess';
import { ClusterSettings } from '../config/clusterSettings';

/** What the configuration has for the servers of one StatefulSet. */
export function consulAccessFor(
  { consul }: ClusterSettings,
  member: { namespace: string; app?: string },
): ConsulAccess | undefined {
  return consul.find(
    ({ namespace, name }) =>
      namespace === member.namespace && name === member.app,
  );
}
