import { memoize } from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { isReady } from '../identityState';
import {
  isDataOpaque,
  isOpaque,
  isStated,
  Replication,
  apparentReplication,
} from '../workload';
import { assessPatroni } from './patroni';
import { roleOf } from './roles';

/**
 * How an app's replicas relate, at three levels of evidence. A check reads the
 * level that its conclusion requires, and an absent fact is unknown.
 */
export interface ReplicationEvidence {
  /** What the app's members report. Only this shows that a copy was made, so only this may excuse a loss. */
  observed: Replication;
  /** Also what an annotation or the config states. A promise of service or of an undo requires this. */
  known: Replication;
  /** Also what an image, a label, a name or a peer list suggests. Use it only to choose and word warnings. */
  apparent: Replication;
}

const ALL_DATA = { value: 'all', source: 'app' } as const;

function observe(context: AssessContext): Replication {
  const { set, inputs } = context;
  // Patroni's primary works alone.
  if (assessPatroni(context))
    return {
      data: ALL_DATA,
      votes: { value: false, source: 'app' },
      primary: 'inside',
    };
  // A provider is chosen by the image, which shows nothing until a member answers.
  const isQueried = set.app.provider
    ? [...(inputs.reports?.values() ?? [])].some(it => it.report)
    : !isOpaque(set);
  if (!isQueried) return {};
  const replication = apparentReplication(set);
  return isDataOpaque(set) ? { votes: replication.votes } : replication;
}

/** Completes the StatefulSet's own hints with the roles of its pods and of its siblings. */
function assume(context: AssessContext, hinted: Replication): Replication {
  const { set, slots, inputs } = context;
  // Redis Cluster, for example, has several primaries.
  if (hinted.data?.value === 'part') return hinted;
  if (slots.filter(it => roleOf(context, it)?.isPrimary).length === 1)
    return { ...hinted, data: ALL_DATA, primary: 'inside' };
  const roles = (inputs.siblings ?? []).flatMap(
    it => (it.isCopy && it.role) || [],
  );
  if (hinted.data || roles.length === 0) return hinted;
  const data = { ...ALL_DATA, source: 'template' } as const;
  if (roles.includes('primary')) return { ...hinted, data, primary: 'outside' };
  // A second replica of a primary would not copy the first.
  return set.replicas > 1 ? hinted : { ...hinted, data };
}

/** Sorts the facts about an app's replication by their evidence. */
export const replicationEvidence = memoize(
  (context: AssessContext): ReplicationEvidence => {
    const hinted = apparentReplication(context.set);
    const observed = observe(context);
    if (isStated(hinted.data)) {
      // `shards` alone leaves the votes to the image or the peer list.
      const votes = isStated(hinted.votes) ? hinted.votes : observed.votes;
      return { observed, known: { ...hinted, votes }, apparent: hinted };
    }
    const apparent = observed.data ? observed : assume(context, hinted);
    return { observed, known: observed, apparent };
  },
);

/** Whether the replicas appear to follow one primary. */
export function appearsToFollowPrimary(context: AssessContext): boolean {
  const { primary } = replicationEvidence(context).apparent;
  return primary === 'inside' || primary === 'outside';
}

/** Whether the replicas may copy data between them, because nothing known rules that out. */
export function mayReplicate(context: AssessContext): boolean {
  return replicationEvidence(context).known.data?.value !== 'own';
}

/** Whether these replicas have data only in memory, which no running primary gives back. */
export function losesMemory(
  context: AssessContext,
  stopped: readonly IdentitySlot[],
): boolean {
  const { image, dataVolumes } = context.set.workload ?? {};
  if (
    !image?.savesNothing ||
    apparentReplication(context.set).primary === 'outside' ||
    dataVolumes?.length === 0 ||
    stopped.length === 0
  )
    return false;
  return (
    !appearsToFollowPrimary(context) ||
    !context.slots.some(
      it =>
        !stopped.includes(it) &&
        roleOf(context, it)?.isPrimary &&
        isReady(it.pod!),
    )
  );
}
