import { pauseCommand } from '../advise/source/pauseCommand';
import { ANNOTATION_SOURCE_PAUSED } from '../annotations';
import { AssessContext } from '../assess/context/AssessContext';
import { AdviceSource } from '../model';
import { quote } from '../lib/shell';
import { annotateCommand } from './facts/sayOnSet';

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
