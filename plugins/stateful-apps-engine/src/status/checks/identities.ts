import { AppVerdict, FailureMode, NextStep } from '../../common';
import { nextStep } from '../nextStep';
import { EXPECTED_DURATIONS } from '../thresholds';
import { AppCase, AppCheck } from './AppCheck';

/**
 * The step with the latest deadline. A step without a deadline is returned only
 * if none has one.
 */
export function latestStep(
  steps: ReadonlyArray<NextStep | undefined>,
): NextStep | undefined {
  let latest: NextStep | undefined;
  for (const step of steps) {
    if (step && (!latest || (step.by ?? '') > (latest.by ?? ''))) latest = step;
  }
  return latest;
}

/** Limit on the app's evidence. That of the first replica stays whole, because it can be one long message. */
const EVIDENCE = 4;

/** Limit on the names in one sentence. */
const NAMES = 3;

function othersSentence(names: readonly string[], total: number): string {
  return names.length > NAMES
    ? `Also affected: ${names.length} more of ${total}.`
    : `Also affected: ${names.join(', ')}.`;
}

/** Stages of a replica after which its server still has to join. */
const BEFORE_JOIN: readonly string[] = [
  'Terminating',
  'PodMissing',
  'Starting',
  'WaitingForProvisioner',
];

/** A Consul server's next step, with the time until it votes again. */
function wholeRecovery({
  view,
  verdict: { next, reason },
}: AppCase['identities'][number]): NextStep | undefined {
  if (!next?.since || !next.by || !BEFORE_JOIN.includes(reason)) return next;
  const keepsData = view.volumes.some(it => it.holdsData && it.claim);
  const joinMs =
    EXPECTED_DURATIONS[keepsData ? 'joinAfterLeave' : 'joinAfterLoss'];
  return nextStep(
    `${next.sentence} Then the server joins the cluster.`,
    next.since,
    Date.parse(next.by) - Date.parse(next.since) + joinMs,
  );
}

function verdictOf(
  mode: FailureMode,
  found: AppCase['identities'],
  { identities, consul, members }: AppCase,
): AppVerdict {
  const [first, ...others] = found;
  const sentences = [`${first.view.name}: ${first.verdict.sentence}`];
  const { downUntil } = first.verdict;
  if (downUntil) sentences.unshift(`The app is down until ${downUntil}.`);
  if (others.length > 0) {
    const names = others.map(item => item.view.name);
    sentences.push(othersSentence(names, identities.length));
  }
  const quorum = (consul ?? members)?.quorum;
  if (quorum?.canLose !== undefined) sentences.push(quorum.sentence);
  const next = latestStep(
    found.map(it => (consul ? wholeRecovery(it) : it.verdict.next)),
  );
  return {
    state: first.verdict.state,
    reason: mode,
    sentence: sentences.join(' '),
    ...(next && { next }),
    evidence: found
      .flatMap(item => item.verdict.evidence)
      .slice(0, Math.max(EVIDENCE, first.verdict.evidence.length)),
  };
}

/**
 * Builds a check that lifts replica verdicts with one of these modes to the
 * app. The message has the first replica's sentence, the names of the others
 * and, if it has a quorum, the remaining failure tolerance.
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
