import { ANNOTATION_MACHINES_OFF } from '../../annotations';
import { evidence } from '../../assess/checks/check';
import { AssessContext } from '../../assess/context';
import { annotateCommand } from '../../kubernetes/annotateCommand';
import { quote, shellCommand } from '../../lib/shell';
import { Evidence } from '../../model';

/**
 * Gets the operator's Kubernetes user name. A confirmation without a name is
 * invalid.
 */
const WHO = `who=$(kubectl auth whoami -o jsonpath='{.status.userInfo.username}')`;

/**
 * The command that records a confirmation on the StatefulSet, with the
 * operator's name.
 *
 * @param words - The shell-quoted start of the value. The name is appended.
 */
export function confirmCommand(
  set: Parameters<typeof annotateCommand>[0],
  annotation: string,
  words: string,
  flags: readonly string[] = [],
): string {
  const annotate = annotateCommand(
    set,
    shellCommand`${[...flags, annotation]}`,
  );
  return `${WHO} && ${annotate}=${words}"$who"`;
}

/** An operator's confirmation that a host is permanently off. */
interface HostOffConfirmation {
  /** The node's name, or the Raft ID of a server whose node is unknown. */
  node: string;
  /** Distinguishes this outage from other outages of the same host. */
  outage: string;
  /** The user who confirmed it. */
  who: string;
}

const HOST_OFF_PATTERN = /^([^@\s]+)@(\S+) by (\S.*)$/;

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

/** The annotation of a confirmation, as evidence. */
export function hostOffEvidence(
  { set }: AssessContext,
  { node, outage, who }: HostOffConfirmation,
): Evidence {
  return evidence(
    `StatefulSet/${set.name}`,
    `metadata.annotations[${ANNOTATION_MACHINES_OFF}]`,
    `${node}@${outage} by ${who}`,
  );
}

/**
 * The command that confirms a host is off. It keeps the other confirmations
 * that are still valid.
 */
export function hostOffCommand(
  context: AssessContext,
  { node, outage }: Omit<HostOffConfirmation, 'who'>,
): string {
  const others = hostOffConfirmations(context)
    .filter(word => word.outage !== outage || word.node !== node)
    .filter(word => context.nodes.get(word.node)?.ready !== 'True')
    .map(word => `${word.node}@${word.outage} by ${word.who},`);
  const words = quote(`${others.join('')}${node}@${outage} by `);
  return confirmCommand(context.set, ANNOTATION_MACHINES_OFF, words);
}
