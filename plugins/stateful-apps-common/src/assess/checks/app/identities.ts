import { AppVerdict, FailureMode } from '../../../model';
import { AppCase } from './AppCheck';
import { AppCheck } from '../../appChecks/AppCheck';
import { latestStep } from '../../appChecks/latestStep';

/** As many facts as a reader takes in; the identities themselves have the rest. */
const EVIDENCE = 4;
/** As many names as fit into a sentence. */
const NAMES = 3;

function othersSentence(names: readonly string[], total: number): string {
  return names.length > NAMES
    ? `Also affected: ${names.length} more of ${total}.`
    : `Also affected: ${names.join(', ')}.`;
}

function verdictOf(
  mode: FailureMode,
  found: AppCase['identities'],
  { identities, consul }: AppCase,
): AppVerdict {
  const [first, ...others] = found;
  const sentences = [`${first.view.name}: ${first.verdict.sentence}`];
  if (others.length > 0) {
    const names = others.map(item => item.view.name);
    sentences.push(othersSentence(names, identities.length));
  }
  if (consul?.quorum.canLose !== undefined) {
    sentences.push(consul.quorum.sentence);
  }
  const next = latestStep(found.map(({ verdict }) => verdict.next));
  return {
    state: first.verdict.state,
    reason: mode,
    sentence: sentences.join(' '),
    ...(next && { next }),
    evidence: found.flatMap(item => item.verdict.evidence).slice(0, EVIDENCE),
  };
}

/**
 * A check that gives the verdict of the identities that make one of these
 * modes of the app: the words of the first of them, the names of the others
 * and, for Consul, what quorum is left.
 *
 * @internal
 */
export function checkIdentities(...modes: FailureMode[]): AppCheck {
  return {
    modes,
    check(item) {
      for (const mode of modes) {
        const found = item.identities.filter(
          ({ verdict }) => verdict.mode === mode,
        );
        if (found.length > 0) return verdictOf(mode, found, item);
      }
      return undefined;
    },
  };
}
