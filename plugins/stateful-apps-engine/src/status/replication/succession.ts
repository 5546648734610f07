import { AssessContext, IdentitySlot } from '../context';
import {
  assessPatroni,
  patronictl,
  PatroniMember,
  REPORT_LAG_MS,
} from './patroni';
import { describeMember, replicaFix } from './patroniAdvice';

/** The replicas that Patroni could promote without a loss. */
export function successorsOf(
  members: readonly PatroniMember[],
): PatroniMember[] {
  return members.filter(
    it =>
      it.standing === 'current' &&
      !it.isNeverPromoted &&
      it.slot.role === 'replica',
  );
}

/**
 * Why stopping these replicas together would lose writes or leave no primary.
 *
 * @returns `undefined` if a working primary is not among them, is the only pod, or has a successor.
 */
export function whyNoSuccessor(
  context: AssessContext,
  stopped: readonly IdentitySlot[],
): { sentence: string; command?: string; isPending: boolean } | undefined {
  const { members = [], primary, isPaused } = assessPatroni(context) ?? {};
  const stops = ({ slot }: PatroniMember) =>
    stopped.some(it => it.ordinal === slot.ordinal);
  if (!primary || !stops(primary) || members.length < 2) return undefined;
  const stopping = `${primary.slot.name} is the primary`;
  if (isPaused)
    return {
      sentence: `${stopping}, and Patroni is paused, so no replica would take over. Resume it first.`,
      command: patronictl(context, primary.slot, 'resume'),
      isPending: false,
    };
  const left = members.filter(it => !stops(it));
  const rival = left.find(
    it =>
      !it.isNeverPromoted &&
      (it.standing === 'diverged' ||
        (it.state === 'running' &&
          it.timeline !== primary.timeline &&
          (it.timeline !== undefined || it.position! > primary.position!))),
  );
  if (left.length === 0 || (!rival && successorsOf(left).length > 0))
    return undefined;
  // A replica needs a report or two to follow a new primary.
  const isPending = rival
    ? rival.forMs < REPORT_LAG_MS &&
      context.inputs.replicationClock !== undefined
    : left.some(it => it.standing === 'unconfirmed');
  const why = rival
    ? `${describeMember(rival)}, but could win the election`
    : `no current replica can succeed it: ${left.slice(0, 3).map(describeMember).join(', ')}`;
  const fix = replicaFix(context, rival ?? left[0], primary);
  return {
    sentence: `${stopping}, and ${why}. Stopping the primary could lose writes. ${
      isPending ? "Wait for Patroni's next reports." : fix.sentence
    }`,
    command: isPending
      ? patronictl(context, primary.slot, 'list')
      : fix.command,
    isPending,
  };
}
