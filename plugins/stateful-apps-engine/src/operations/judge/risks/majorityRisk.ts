import { majorityOf, StatefulSetFacts } from '../../../common';
import { joinNames } from '../../../forecast/wording';
import { orderedStartWarning } from '../../../status/checks/identity/orderedStart';
import { dataClaims, describeApp } from '../../../status/losses/copies';
import { replicationEvidence } from '../../../status/replication/description';
import { assessPatroni } from '../../../status/replication/patroni';
import { whyNoSharedMajority } from '../../../status/replication/siblings';
import { updatesAtOnce } from '../../../status/rollout/rollout';
import {
  apparentQuorum,
  isDataOpaque,
  isOpaque,
} from '../../../status/workload';
import { OperationCase } from '../../facts/OperationCase';
import { RiskFinding } from '../riskRules';
import { readyCounts, Round } from '../Round';

/** Whether nothing shows if the app needs a majority. */
function isMajorityUnknown({ context }: OperationCase): boolean {
  const { set } = context;
  const { votes, primary } = replicationEvidence(context).apparent;
  // A configuration file can turn servers with one primary into a cluster that votes.
  return (
    isOpaque(set) &&
    !votes &&
    (!primary || (primary === 'possible' && set.replicas > 2))
  );
}

function describeRemaining(ready: number, voters: number): string {
  if (ready === 0) return 'All replicas stop.';
  const stay = ready === 1 ? 'stays' : 'stay';
  return `Only ${ready} of ${voters} ${stay} ready, so writes may stop.`;
}

/** How to keep the majority while pods restart. */
function restartRemedy(
  set: StatefulSetFacts,
  round: Round,
  ready: number,
  voters: number,
): string {
  if (round.isRolling && updatesAtOnce(set) > 1)
    return 'Set maxUnavailable to 1 first.';
  if (ready < set.replicas) return 'Get the other replicas ready first.';
  return voters > set.replicas
    ? `Scale back to ${voters}, or shorten the peer list, first.`
    : 'They may need a manual recovery to form a majority again.';
}

/** A majority that the plan may take from an app whose votes cannot be counted. */
export function majorityRisk(
  subject: OperationCase,
  rounds: readonly Round[],
): RiskFinding | undefined {
  const { set } = subject.context;
  // Patroni's primary works alone.
  if (assessPatroni(subject.context)) return undefined;
  const quorum = apparentQuorum(set);
  const voters = quorum?.voters ?? set.replicas;
  for (const { round, before, during } of readyCounts(subject, rounds)) {
    const shared =
      !round.isForced &&
      !whyNoSharedMajority(subject.context, before) &&
      whyNoSharedMajority(subject.context, during);
    if (shared) return { sentence: shared };
    if (during >= majorityOf(voters) || round.isForced) continue;
    const { replicas } = round;
    const isScaleDown = replicas !== undefined && replicas < set.replicas;
    // Removing replicas that never started takes no vote away.
    const removesVoters =
      isScaleDown &&
      (during < before ||
        (replicas < majorityOf(voters) &&
          round.stopped.some(({ pod }) => pod?.phase === 'Running')));
    const left = describeRemaining(during, voters);
    const fix = "Remove the members with the app's own tools first.";
    if (quorum && removesVoters) {
      return {
        sentence:
          replicas === 0
            ? `${quorum.because}. All of them stop, and may need a manual recovery to form a majority again. ${orderedStartWarning(set) ?? ''}`.trim()
            : `${quorum.because}. Scaling removes the majority. ${left} ${fix}`,
      };
    }
    if (removesVoters && replicas > 0 && isMajorityUnknown(subject)) {
      return {
        sentence: `It is unknown whether the app needs a majority of its replicas. ${left} If it does, remove the members with its own tools first.`,
      };
    }
    // Two voters cannot restart with a majority, so that is only a note.
    if (quorum && voters > 2 && before >= majorityOf(voters)) {
      const remedy = restartRemedy(set, round, before, voters);
      return { sentence: `${quorum.because}. ${left} ${remedy}` };
    }
  }
  return undefined;
}

/** Kubernetes removes a pod, but not its member, which then counts towards every later majority. */
export function voterRisk(
  subject: OperationCase,
  rounds: readonly Round[],
): RiskFinding | undefined {
  const { context, members } = subject;
  const { set, claims } = context;
  // At 0 the app stops, unless it goes on voting in a sibling.
  const fewest = context.inputs.siblings?.some(
    it => it.quorumBy && it.replicas > 0,
  )
    ? 0
    : 1;
  const removed = rounds
    .flatMap(it => ((it.replicas ?? -1) >= fewest ? it.stopped : []))
    .filter(
      slot => !members?.membership?.strangers.some(it => it.slot === slot),
    )
    // A replica that never started has no vote.
    .filter(
      slot =>
        slot.pod?.phase === 'Running' ||
        dataClaims(context, slot).some(it => claims.get(it)?.phase === 'Bound'),
    );
  if (!isDataOpaque(set) || removed.length === 0) return undefined;
  const { votes } = describeApp(context);
  const {
    known,
    apparent: { data, primary },
  } = replicationEvidence(context);
  // A configuration file can turn three servers with one primary into a cluster that votes.
  const mayVote =
    known.votes?.value ??
    (votes?.value ||
      (primary
        ? primary !== 'outside' && set.replicas > 2
        : data?.value !== 'own'));
  // `MajorityRemoved` has the same remedy.
  if (!mayVote || majorityRisk(subject, rounds)) return undefined;
  const names = joinNames(removed.map(it => it.name));
  const harm = `Scaling does not remove ${names} from the app's members. A missing voter still counts towards the majority, so writes may stop now or after the next failure.`;
  return votes?.value
    ? {
        sentence: `${
          apparentQuorum(set)?.because ??
          'The replicas probably vote with those of a sibling StatefulSet'
        }. ${harm} Remove ${names} with the app's own tools first.`,
        votes: true,
      }
    : {
        sentence: `It is unknown whether the replicas vote. ${harm} If they do, remove ${names} with the app's own tools first.`,
      };
}
