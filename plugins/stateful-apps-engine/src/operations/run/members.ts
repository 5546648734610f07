import { AppInputs, listNames } from '../../common';
import { AssessContext, IdentitySlot } from '../../status/context';
import { serverContainer, timeSince } from '../../status/contextQueries';
import { assessMembers } from '../../status/members/assessMembers';
import { THRESHOLDS } from '../../status/thresholds';

/**
 * What a step still waits for in an app that has a member health provider. A
 * ready pod need not have rejoined.
 *
 * @param toleratesFaults - Whether the plan announced data that takes no writes.
 * A new pod still gets a minute, because it reports the same until it has found
 * the leaders of the other data.
 * @returns `undefined` once these replicas' members have caught up, or if they
 * cannot be queried. The prechecks then allow no change that depends on them.
 */
export function pendingMembers(
  context: AssessContext,
  slots: readonly IdentitySlot[],
  toleratesFaults: boolean,
): string | undefined {
  const members = assessMembers(context);
  if (!members || members.provider.error) return undefined;
  const strangers = members.membership?.strangers ?? [];
  const waiting = members.states.filter(state => {
    const { slot, report, isAvailable, isBlocked } = state;
    const age = timeSince(context, serverContainer(context, slot)?.startedAt);
    const isTolerated =
      toleratesFaults && (age ?? Infinity) > THRESHOLDS.noLeader;
    const isBehind = report?.problems.some(
      ({ effect }) =>
        effect === 'catching-up' || (effect === 'writes-fail' && !isTolerated),
    );
    const hasJoined =
      isAvailable && report?.serving && !isBehind && !strangers.includes(state);
    return slots.includes(slot) && !isBlocked && !hasJoined;
  });
  if (waiting.length > 0) {
    const names = listNames(waiting.map(({ slot }) => slot.name));
    return `Waiting for members to catch up: ${names}.`;
  }
  const isBlocked = members.states.some(it => it.isBlocked);
  // Lag is measured against the leader's report.
  return isBlocked || members.quorum.leader
    ? undefined
    : 'There is no single leader.';
}

/** While a repair runs, members are queried every 10 s or faster. */
const FRESH_MS = 30_000;

/** Why no change may start yet: a plan may rest on reports from a minute ago. */
export function staleReports({ reports, now }: AppInputs): string | undefined {
  const isStale = [...(reports?.values() ?? [])].some(
    ({ at, report }) => report && Date.parse(now) - Date.parse(at) > FRESH_MS,
  );
  return isStale ? 'Waiting for current reports of the members.' : undefined;
}
