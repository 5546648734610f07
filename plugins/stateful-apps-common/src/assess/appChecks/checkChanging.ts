import { nextStep } from '../checks/nextStep.part';
import { ConsulFinding } from '../consul/assessConsul';
import { leaderFacts } from '../consul/leaderFacts';
import { isAccessDenied } from '../context/isKeptOut';
import { seenSince } from '../contextQueries';
import { timeSince } from '../context/timeSince';
import { THRESHOLDS } from '../thresholds';
import { AppCase } from '../checks/app/AppCheck';
import { AppCheck } from './AppCheck';
import { isForming } from './isForming';

/** Fewer voters than an election needs have said themselves that they are there. */
function rests(consul: ConsulFinding): boolean {
  const answered = [...consul.voters.keys()].filter(entry =>
    consul.views.some(view => view.slot === entry.slot),
  );
  return answered.length < (consul.quorum.needed ?? 0);
}

/** What is changing, while nobody can tell yet what it comes to. */
function whatChanges(item: AppCase, consul: ConsulFinding) {
  const { identities } = item;
  if (isForming(item)) return undefined;
  const isMoving = identities.some(
    ({ verdict }) => verdict.mode === 'Changing' || verdict.state === 'healing',
  );
  if (consul.quorumLost) return 'servers are gone';
  if (consul.quorum.canLose === undefined) {
    if (isAccessDenied(item.context)) return undefined;
    const hasNoLeader = consul.views.some(({ probe }) => probe.leader === '');
    return isMoving || hasNoLeader ? 'servers do not answer' : undefined;
  }
  return !consul.leader.entry && rests(consul)
    ? 'the leader is gone'
    : undefined;
}

/** What the servers say of the leader; where none of them says anything, that. */
function evidenceOf({ identities }: AppCase, { views }: ConsulFinding) {
  return views.length > 0
    ? leaderFacts(views)
    : identities.flatMap(({ verdict }) => verdict.evidence).slice(0, 3);
}

/**
 * Something has just happened, and the answers that tell what it comes to are
 * still of before. It is bounded: what stays so has another name.
 *
 * @internal
 */
export const checkChanging: AppCheck = {
  modes: ['Changing'],
  check(item) {
    const { context, consul } = item;
    const what = consul && whatChanges(item, consul);
    if (!what) return undefined;
    const since = seenSince(context, ['Changing']);
    if ((timeSince(context, since) ?? 0) > THRESHOLDS.silence) return undefined;
    return {
      state: 'unknown',
      reason: 'Changing',
      sentence: `It is changing: ${what}. What it comes to shows in a moment.`,
      next: nextStep(
        'The servers are asked each second.',
        since,
        THRESHOLDS.silence,
      ),
      evidence: evidenceOf(item, consul),
    };
  },
};
