import { ANNOTATION_MACHINES_OFF } from '../common';
import { AssessContext } from './context';

/** An operator's confirmation that a host is permanently off. */
export interface HostOffConfirmation {
  /** The node's name, or the Raft ID of a server whose node is unknown. */
  node: string;
  /** Distinguishes this outage from other outages of the same host. */
  outage: string;
  /** The user who confirmed it. */
  who: string;
}

export const HOST_OFF_PATTERN = /^([^@\s]+)@(\S+) by (\S.*)$/;

/** All host-off confirmations, including those of past outages. */
export function hostOffConfirmations({
  set,
}: AssessContext): HostOffConfirmation[] {
  return (set.annotations[ANNOTATION_MACHINES_OFF] ?? '')
    .split(',')
    .flatMap(text => {
      const [, node, outage, who] = HOST_OFF_PATTERN.exec(text.trim()) ?? [];
      return node ? [{ node, outage, who }] : [];
    });
}

/**
 * Identifies the current outage of a host. A confirmation for an earlier outage
 * does not count, because the host has been on since.
 *
 * @param podUid - The UID of a pod that it ran, for a deleted Node.
 */
export function outageOf(
  context: AssessContext,
  name: string,
  podUid: string,
): { outage: string; confirmation?: HostOffConfirmation } {
  const outage = context.nodes.get(name)?.readySince ?? podUid;
  const confirmation = hostOffConfirmations(context).find(
    it => it.node === name && it.outage === outage,
  );
  return { outage, confirmation };
}
