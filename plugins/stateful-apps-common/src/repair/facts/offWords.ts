import { ANNOTATION_MACHINES_OFF } from '../../annotations';
import { AssessContext } from '../../assess/context/AssessContext';

/** A person's word that a machine is off for good. @internal */
export interface HostOffConfirmation {
  /** Name of the node; raft's id of a server that ran where nobody has seen it. */
  node: string;
  /** What tells this outage from any other of the same machine. */
  outage: string;
  /** Who said it. */
  who: string;
}

const HOST_OFF_PATTERN = /^([^@\s]+)@(\S+) by (\S.*)$/;

/** Every word that was given, also those of outages that are over. @internal */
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
