import { AppVerdict, FailureMode, NextStep, QuorumView } from '../../../common';
import { whatIsChecked } from '../../checked';
import { configurationFact } from '../../consul/evidence';
import { isLive } from '../../contextQueries';
import { describeWarnings } from '../../members/appChecks';
import { reportFacts } from '../../members/evidence';
import { whyProviderUnused } from '../../members/optionalProvider';
import { describeReplication } from '../../replication/checks';
import { assessPatroni } from '../../replication/patroni';
import { servingElsewhere } from '../../replication/siblings';
import { EXPECTED_DURATIONS } from '../../thresholds';
import { findSizeDrift } from '../../volumes/sizeDrift';
import { evidence } from '../check';
import { nextStep } from '../nextStep';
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
  { context, identities, consul, members }: AppCase,
): AppVerdict {
  const [first, ...others] = found;
  const sentences = [`${first.view.name}: ${first.verdict.sentence}`];
  const { downUntil } = first.verdict;
  if (
    downUntil &&
    !consul &&
    identities.every(it => !it.view.pod?.ready) &&
    servingElsewhere(context) === 0
  )
    sentences.unshift(`The app is down until ${downUntil}.`);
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

function countOf({ leader, voters, aliveVoters, needed }: QuorumView): string {
  return `leader ${leader}, ${aliveVoters} of ${voters} voters alive, ${needed} needed`;
}

function readySentence({ identities, context }: AppCase): string {
  const { replicas } = context.set;
  return replicas === 1
    ? 'The only replica is ready.'
    : `${identities.length} of ${replicas} replicas are ready.`;
}

/** For kind `other`, nothing shows whether the app itself works. */
function scopeSentence({ context, members }: AppCase): string {
  const { kind, candidate } = context.set.app;
  if (kind !== 'other' || members) return '';
  const replication = describeReplication(context);
  if (assessPatroni(context)) return ` ${replication}`;
  const scope = isLive(context, 'persistentvolumeclaims')
    ? ' Only pods and volumes were checked.'
    : ' Only pods were checked.';
  const details = [replication || [], whyProviderUnused(context.inputs)].flat();
  if (details.length > 0) return [scope, ...details].join(' ');
  return candidate?.endpoint
    ? `${scope} Container ${candidate.endpoint.container} looks like Consul, but did not answer as a server on port ${candidate.endpoint.port}.`
    : scope;
}

/** A template that was raised suggests space that the PVCs do not have. */
function driftSentence({ context }: AppCase): string {
  const drift = findSizeDrift(context).find(it => it.isSmaller);
  return drift ? ` ${drift.sentence}` : '';
}

/** The verdict if no check finds a problem. */
export function checkHealthy(item: AppCase): AppVerdict {
  const { context, consul, members, rollout } = item;
  const { name, status } = context.set;
  const label = whatIsChecked(context) === 'pods' ? 'Pods ready' : 'Healthy';
  const details = [
    (consul ?? members)?.quorum.sentence ?? readySentence(item),
    ...(members ? describeWarnings(members) : []),
  ].join(' ');
  return {
    state: 'healthy',
    reason: 'Healthy',
    sentence: `${label}. ${details}${scopeSentence(item)}${driftSentence(item)}${rollout.sentence ? ` ${rollout.sentence}` : ''}`,
    evidence: [
      ...(consul
        ? [configurationFact(context, consul, countOf(consul.quorum))]
        : []),
      ...(members ? reportFacts(members.states) : []),
      evidence(
        `StatefulSet/${name}`,
        'status.readyReplicas',
        status.readyReplicas,
      ),
    ],
  };
}
