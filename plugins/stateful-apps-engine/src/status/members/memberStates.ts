import {
  DetectedProvider,
  MemberHealthView,
  MemberReport,
  ProviderProbe,
  wholeSeconds,
} from '../../common';
import { isAccessError, notProbedReason } from '../consul/probeAccess';
import { AssessContext, IdentitySlot } from '../context';
import { isLive, serverContainer, timeSince } from '../contextQueries';
import { isReady } from '../identityState';
import { THRESHOLDS } from '../thresholds';

/** What is known of the member in one replica. */
export interface MemberState {
  slot: IdentitySlot;
  /** Absent unless it is recent and the member's container runs. */
  probe?: ProviderProbe;
  /** Absent unless the member has reported its role. */
  report?: MemberReport;
  view: MemberHealthView;
  /** Whether a missing permission or certificate prevents the queries. */
  isBlocked: boolean;
  /** Whether Kubernetes shows that it is down. A failed query alone does not. */
  isDown: boolean;
  /** Whether it follows a leader, has caught up and is not terminating. */
  isAvailable: boolean;
}

/** Queries that start within this time count as simultaneous. */
const SIMULTANEOUS_MS = 100;

function isRunning(context: AssessContext, slot: IdentitySlot): boolean {
  return serverContainer(context, slot)?.state === 'running';
}

function recentProbe(
  context: AssessContext,
  slot: IdentitySlot,
): ProviderProbe | undefined {
  const probe = slot.pod && context.inputs.reports?.get(slot.pod.uid);
  const age = timeSince(context, probe?.at) ?? Infinity;
  const isCurrent = isLive(context, 'pods') && isRunning(context, slot);
  return isCurrent && age <= THRESHOLDS.probeAge ? probe : undefined;
}

/**
 * The leader's commit index minus the member's applied index. An index that the
 * leader reported later includes the writes since then, so it cannot show that
 * the member is behind.
 *
 * @returns `incomparable` if only such an index is known.
 */
function lagOf(
  { at, report }: ProviderProbe,
  leader: ProviderProbe | undefined,
  limit: number,
): number | 'incomparable' | undefined {
  const { committed, members, epoch } = leader?.report ?? {};
  const listed = members?.find(({ id }) => id === report?.id)?.lag;
  if (listed !== undefined) return listed;
  if (!leader || committed === undefined || report?.applied === undefined)
    return undefined;
  const epochsBehind =
    epoch === undefined ? 0 : epoch - (report.epoch ?? epoch);
  if (epochsBehind < 0) return 'incomparable';
  // A member keeps its position in the old epoch until it applies an entry of the new one.
  const applied = epochsBehind > 0 ? 0 : report.applied;
  const sample = [{ at: leader.at, committed }, leader.earlier].find(
    it => it && Date.parse(it.at) <= Date.parse(at) + SIMULTANEOUS_MS,
  );
  // An earlier index that is higher than the present one is from another epoch.
  const index = Math.min(sample?.committed ?? committed, committed);
  const lag = Math.max(index - applied, 0);
  // Across epochs this is only a lower bound, which cannot show that the member has caught up.
  if (epochsBehind > 0 && lag <= limit) return undefined;
  return sample || lag <= limit ? lag : 'incomparable';
}

function whyNoRole(
  context: AssessContext,
  provider: DetectedProvider,
  slot: IdentitySlot,
  probe: ProviderProbe | undefined,
): string {
  const cause =
    provider.error ?? provider.accessProblem ?? probe?.errors[0]?.message;
  if (cause) return cause;
  if (probe) {
    return `The responses on port ${context.set.app.endpoint?.port} show no ${provider.id} member.`;
  }
  if (!isRunning(context, slot)) return 'The container is not running.';
  const last = slot.pod && context.inputs.reports?.get(slot.pod.uid);
  return last
    ? `It was last queried at ${last.at}.`
    : notProbedReason(context, slot);
}

/** What a member's view has whether or not its role is known. */
function probeDetails(
  probe: ProviderProbe | undefined,
): Pick<MemberHealthView, 'stopBlocker' | 'problems' | 'probedAt'> {
  const problems = probe?.report?.problems ?? [];
  const stopBlocker = probe?.report?.stopBlocker;
  return {
    ...(stopBlocker && { stopBlocker }),
    ...(problems.length > 0 && { problems }),
    ...(probe && { probedAt: wholeSeconds(probe.at) }),
  };
}

function stateWithoutRole(
  context: AssessContext,
  provider: DetectedProvider,
  slot: IdentitySlot,
  probe: ProviderProbe | undefined,
): MemberState {
  const { pod } = slot;
  const isBlocked =
    Boolean(provider.accessProblem ?? context.inputs.probingOff) ||
    (probe?.errors.some(isAccessError) ?? false);
  const isSilent =
    probe !== undefined &&
    !probe.report &&
    !isBlocked &&
    probe.errors.every(({ kind }) => kind !== 'malformed');
  const error = whyNoRole(context, provider, slot, probe);
  return {
    slot,
    probe,
    view: { role: 'unknown', ...probeDetails(probe), error },
    isBlocked,
    isDown:
      !pod ||
      (!provider.error && !isRunning(context, slot)) ||
      (isSilent && !isReady(pod)),
    isAvailable: false,
  };
}

function stateOf(
  context: AssessContext,
  provider: DetectedProvider,
  slot: IdentitySlot,
  leader: ProviderProbe | undefined,
): MemberState {
  const probe = recentProbe(context, slot);
  if (!probe?.report || probe.report.role === 'unknown')
    return stateWithoutRole(context, provider, slot, probe);
  const { report } = probe;
  const { id, role, hasLeader, serving, applied } = report;
  const lag = lagOf(probe, leader, provider.lagLimit);
  const isBehind = typeof lag === 'number' && lag > provider.lagLimit;
  const error =
    lag === 'incomparable'
      ? 'Its lag is unknown until it is queried again.'
      : probe.errors[0]?.message;
  return {
    slot,
    probe,
    report,
    view: {
      ...{ id, role, hasLeader, serving, applied },
      ...(typeof lag === 'number' && { lag }),
      ...(isBehind && { isBehind }),
      ...probeDetails(probe),
      ...(error && { error }),
    },
    isBlocked: false,
    isDown: false,
    isAvailable:
      hasLeader === true &&
      serving !== false &&
      lag !== 'incomparable' &&
      !isBehind &&
      !slot.pod?.deletionTimestamp,
  };
}

/** The member of each replica, in ordinal order. */
export function memberStates(
  context: AssessContext,
  provider: DetectedProvider,
): MemberState[] {
  const leaders = context.slots
    .map(slot => recentProbe(context, slot))
    .filter(probe => probe?.report?.role === 'leader');
  const leader = leaders.length === 1 ? leaders[0] : undefined;
  return context.slots.map(slot => stateOf(context, provider, slot, leader));
}
