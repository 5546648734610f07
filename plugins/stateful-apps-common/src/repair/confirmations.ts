import { pauseCommand } from '../advise/source';
import {
  ANNOTATION_MACHINES_OFF,
  ANNOTATION_SOURCE_PAUSED,
} from '../annotations';
import { evidence } from '../assess/checks/check';
import { AssessContext } from '../assess/context';
import { quote, shellCommand } from '../lib/shell';
import { AdviceSource, Evidence, StatefulSetFacts } from '../model';

/** The name by which the API server knows whoever types the line; without it nothing is said. */
const WHO = `who=$(kubectl auth whoami -o jsonpath='{.status.userInfo.username}')`;

/**
 * The line by which a person gives their word on a StatefulSet, under their name.
 *
 * @param words - as a shell reads them; the name follows.
 * @internal
 */
function annotateCommand(
  { namespace, name }: StatefulSetFacts,
  annotation: string,
  words: string,
): string {
  const annotate = shellCommand`kubectl -n ${namespace} annotate statefulset ${name} --overwrite ${annotation}`;
  return `${WHO} && ${annotate}=${words}"$who"`;
}

/** A person's word that a machine is off for good. @internal */
interface HostOffConfirmation {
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

/** Where a person's word stands. @internal */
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

/** The line by which a person says that a machine is off, beside those of which that was said and still holds. @internal */
export function hostOffCommand(
  context: AssessContext,
  { node, outage }: Omit<HostOffConfirmation, 'who'>,
): string {
  const others = hostOffConfirmations(context)
    .filter(word => word.outage !== outage || word.node !== node)
    .filter(word => context.nodes.get(word.node)?.ready !== 'True')
    .map(word => `${word.node}@${word.outage} by ${word.who},`);
  const words = quote(`${others.join('')}${node}@${outage} by `);
  return annotateCommand(context.set, ANNOTATION_MACHINES_OFF, words);
}

/** For so long a person's word counts: the objects do not tell when the tool goes on. */
const COUNTS_MS = 60 * 60_000;

const PAUSE_PATTERN = /^(\S+)@([^@\s]+) by (\S.*)$/;

/**
 * Looks for the word of a person that the tool which makes the set is paused.
 *
 * @returns who has said it, where it still counts, and the command by which a
 * person pauses the tool and says so.
 * @internal
 */
export function findSourcePause(
  { set, now }: AssessContext,
  source: AdviceSource,
): { saidBy?: string; command: string } {
  const [, name, at, who] =
    PAUSE_PATTERN.exec(set.annotations[ANNOTATION_SOURCE_PAUSED] ?? '') ?? [];
  // The clock of whoever said it may be ahead, though not for ever.
  const counts =
    name === source.name && Math.abs(now - Date.parse(at)) < COUNTS_MS;
  const subject = quote(`${source.name}@`);
  const words = `${subject}"$(date -u +%FT%TZ)"' by '`;
  const say = annotateCommand(set, ANNOTATION_SOURCE_PAUSED, words);
  return {
    ...(counts && { saidBy: who }),
    // No command pauses every operator, and an inferred Application may not exist.
    command:
      source.tool === 'Operator' || source.isInferred
        ? say
        : `${pauseCommand(set, source)} && ${say}`,
  };
}
