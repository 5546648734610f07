import { AppVerdict, hasTrait, NextStep, RepairRun } from '../../common';
import { Assessment } from '../../status/assessApp';
import { USAGE_LAG_MS } from '../../status/volumes/usage';
import { Leftover } from '../planners/finish/unfinished';
import { suggestResync } from './resync';
import { suggestForStatus } from './suggestions';

/** Whether a status keeps its reason although an operation left something behind. */
export function outranksLeftover({ state, reason }: AppVerdict): boolean {
  return (
    state === 'needs-person' ||
    reason === 'QuorumUnknown' ||
    hasTrait(reason, 'facts-outdated') ||
    hasTrait(reason, 'healing-outage')
  );
}

/**
 * Whether an expansion has just answered the status. The backend drops outdated
 * samples only if it saw the resize, and a log can report a full volume too.
 */
function wasJustExpanded(
  { view: { verdict, identities }, inputs: { now } }: Assessment,
  { state, plan, endedAt = '' }: RepairRun,
): boolean {
  if (
    state !== 'done' ||
    !['VolumeFull', 'VolumeFilling'].includes(verdict.reason) ||
    Date.parse(now) - Date.parse(endedAt) > USAGE_LAG_MS
  )
    return false;
  const expanded = plan.steps.flatMap(({ action }) =>
    action?.type === 'expand-claims' || action?.type === 'grow-claims'
      ? action.claims.map(it => it.claim)
      : [],
  );
  const filled = identities.flatMap(it => it.volumes).filter(it => it.fill);
  return (
    expanded.length > 0 &&
    filled.every(it => expanded.includes(it.claim?.name ?? ''))
  );
}

/** A member can keep failing after its volume has room again. */
function failedMembers({ identities }: Assessment['view']): string[] {
  return identities.flatMap(({ name, health }) =>
    (health?.problems ?? []).flatMap(({ severity, message, fix }) =>
      severity === 'critical' && fix ? `${name}: ${message} ${fix}` : [],
    ),
  );
}

/**
 * Chooses the next step of an app that no operation is changing. The first rule that applies wins.
 *
 * @param latest - The app's latest run.
 * @param leftover - What an earlier run left behind.
 */
export function chooseNextStep(
  assessment: Assessment,
  latest?: RepairRun,
  leftover?: Leftover,
): NextStep | undefined {
  const { view } = assessment;
  const { reason, next } = view.verdict;
  if (leftover && !outranksLeftover(view.verdict)) return leftover.next;
  // An expansion cannot be undone, so usage from before it suggests no further one.
  if (latest && wasJustExpanded(assessment, latest))
    return {
      sentence: [
        ...failedMembers(view).slice(0, 1),
        'The volumes were just expanded, and their usage is reported up to four minutes late. Wait before you expand them again.',
      ].join(' '),
      requests: [],
    };
  const requests = next
    ? [...suggestForStatus(view), ...suggestResync(assessment)]
    : [];
  // Any other fault comes first, because it would refuse the leftover's operations.
  const isCaused =
    (leftover?.isCause && requests.length === 0) || reason === 'RolloutStuck';
  if (leftover && isCaused) return { command: next?.command, ...leftover.next };
  return next && requests.length > 0 ? { ...next, requests } : next;
}
