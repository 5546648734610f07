import { AppVerdict, FailureMode, hasTrait, listFirst } from '../../../common';
import { CAUSES } from '../../causes/CAUSES';
import { describeCause, findCause, FoundCause } from '../../causes/findCause';
import { knownCertificate, renewalStep } from '../../consul/certificates';
import { seenSince } from '../../contextQueries';
import { AppCase } from '../AppCheck';

/** Reasons of a replica that explain why a quorum is missing. */
const EXPLANATIONS = new Set([
  'KilledByProbe',
  'RejoinAgeExceeded',
  'SharedVolume',
]);

/** The causes that the running Consul servers reveal. */
function serverCauses({ context, consul }: AppCase): FoundCause[] {
  return consul
    ? context.slots.flatMap(slot => findCause(context, slot) ?? [])
    : [];
}

function explain(
  item: AppCase,
  { reason }: AppVerdict,
):
  | (Pick<AppVerdict, 'sentence' | 'next' | 'evidence'> & { names: string[] })
  | undefined {
  const { context, identities } = item;
  const replica = identities.find(it => EXPLANATIONS.has(it.verdict.reason));
  if (replica) {
    const { sentence, next } = replica.verdict;
    return { names: [replica.view.name], sentence, next, evidence: [] };
  }
  const certificate = knownCertificate(context);
  if (certificate?.isExpired) {
    return {
      names: certificate.servers,
      sentence: `The TLS certificate expired at ${certificate.expiresAt}.`,
      next: renewalStep(context, certificate),
      evidence: certificate.evidence,
    };
  }
  const all = [
    // Enough servers run, so even a server that looks healthy can be the cause.
    ...(hasTrait(reason, 'election-fails') ? serverCauses(item) : []),
    ...identities.flatMap(({ verdict }) => verdict.cause ?? []),
  ].filter(({ code }) => !CAUSES[code].blocksProbes);
  const found = context.slots.flatMap(
    slot => all.find(it => it.slot === slot && it.code === all[0].code) ?? [],
  );
  if (found.length === 0) return undefined;
  return {
    ...describeCause(context, found),
    names: found.map(({ slot }) => slot.name),
    evidence: found.slice(0, 3).map(({ evidence }) => evidence),
  };
}

/**
 * Rejected probes leave different gaps each time. One steady status replaces
 * the conclusions from those gaps.
 */
function blocked(item: AppCase): AppVerdict | undefined {
  const cause = serverCauses(item).find(it => CAUSES[it.code].blocksProbes);
  return (
    cause && {
      ...describeCause(item.context, [cause]),
      state: 'unknown',
      reason: 'AccessPrevented',
      since: seenSince(item.context, ['AccessPrevented']),
      evidence: [cause.evidence],
    }
  );
}

const UNAFFECTED: readonly FailureMode[] = ['Unreadable', 'Deleting'];

/** A verdict on the quorum outranks those on replicas, and must not hide its own cause. */
export function withAppCause(item: AppCase, verdict: AppVerdict): AppVerdict {
  const { state, reason } = verdict;
  const isLoss =
    hasTrait(reason, 'data-lost') || hasTrait(reason, 'quorum-lost');
  const isLeaderless =
    hasTrait(reason, 'too-few-voters') || hasTrait(reason, 'election-fails');
  if (!isLoss && !isLeaderless) {
    const isCertain = state === 'needs-person' || UNAFFECTED.includes(reason);
    return isCertain ? verdict : (blocked(item) ?? verdict);
  }
  const cause = explain(item, verdict);
  if (!cause) return verdict;
  return {
    ...verdict,
    state: 'needs-person',
    sentence: verdict.sentence.includes(cause.sentence)
      ? verdict.sentence
      : `${verdict.sentence} ${listFirst(cause.names)}: ${cause.sentence}`,
    evidence: [...cause.evidence, ...verdict.evidence],
    // After a data loss, the steps that protect the remaining data come first.
    ...(!isLoss && { next: cause.next }),
  };
}
