import { GuardResult } from '../../../common';
import { AssessContext } from '../../../status/context';
import { isReady } from '../../../status/identityState';
import { replicationEvidence } from '../../../status/replication/description';
import { assessPatroni, patronictl } from '../../../status/replication/patroni';
import {
  describeMember,
  memberEvidence,
  primaryFix,
} from '../../../status/replication/patroniAdvice';
import {
  describeLostServices,
  roleOf,
} from '../../../status/replication/roles';
import { whyNoSuccessor } from '../../../status/replication/succession';
import { updatesAtOnce } from '../../../status/rollout/rollout';
import { isDataOpaque } from '../../../status/workload';
import { failedGuard, OperationCase } from '../../facts/OperationCase';
import { RiskFinding } from '../riskRules';
import { Finding, isUp, Round } from '../Round';

type Found = RiskFinding | undefined;

const PARTIAL_RESTORE =
  'A restored primary cannot rejoin the other replicas, but can win a later election, which loses all writes since. Restore all replicas from one set instead.';

/** Restoring all replicas, its undo and scaling to zero leave no pod that could take over. */
function stopsAll(
  { slots }: AssessContext,
  { stopped, isRolling }: Round,
): boolean {
  return (
    !isRolling &&
    stopped.length > 0 &&
    slots.every(slot => stopped.some(it => it.ordinal === slot.ordinal))
  );
}

function refuseRound(
  context: AssessContext,
  round: Round,
): GuardResult | undefined {
  const patroni = assessPatroni(context)!;
  const { primary, members } = patroni;
  const {
    stopped,
    isForced,
    isRestore,
    isRolling,
    deletedClaims,
    releasedClaims,
  } = round;
  const refuse = (
    sentence: string,
    command?: string,
    outcome: GuardResult['outcome'] = 'fail',
  ) =>
    failedGuard('PrimaryKept', sentence, {
      outcome,
      ...(command && { command }),
    });
  const leftover = [
    ...(stopped.length === 0 ? deletedClaims : []),
    ...releasedClaims,
  ].find(
    name => /-\d+$/.test(name) && context.claims.get(name)?.phase === 'Bound',
  );
  if (leftover && !primary && members.length > 0 && round.replicas !== 0) {
    const fix = primaryFix(context, patroni);
    return refuse(
      `There is no primary, so PVC ${leftover} may have the only copy of the latest writes. ${fix.sentence}`,
      fix.command,
    );
  }
  // At zero replicas, only the PVCs show which replicas will start.
  if (
    members.length === 0 &&
    round.keptClaims.length > 0 &&
    [...context.claims.keys()].some(
      name => /-\d+$/.test(name) && !round.keptClaims.includes(name),
    )
  )
    return refuse(PARTIAL_RESTORE);
  if (
    isForced ||
    stopped.length === 0 ||
    members.length < 2 ||
    stopsAll(context, round)
  )
    return undefined;
  const stopsPrimary = stopped.some(it => it.ordinal === primary?.slot.ordinal);
  if (isRestore && (stopsPrimary || !primary)) return refuse(PARTIAL_RESTORE);
  const silent =
    !primary &&
    members.find(
      it =>
        it.standing === 'unknown' &&
        isReady(it.slot.pod!) &&
        stopped.includes(it.slot),
    );
  if (silent)
    return refuse(
      `${describeMember(silent)}, and may be the primary.`,
      patronictl(context, silent.slot, 'list'),
      'unknown',
    );
  const found = whyNoSuccessor(
    context,
    isRolling && stopsPrimary && updatesAtOnce(context.set) < members.length
      ? [primary!.slot]
      : stopped,
  );
  return (
    found &&
    refuse(found.sentence, found.command, found.isPending ? 'unknown' : 'fail')
  );
}

/** Checks that Patroni keeps a primary with all acknowledged writes. */
export function checkPrimaryKept(
  { context }: OperationCase,
  rounds: readonly Round[],
): Finding {
  const patroni = assessPatroni(context);
  if (!patroni) return {};
  const evidence = patroni.members.slice(0, 5).map(memberEvidence);
  const refusal = rounds.map(it => refuseRound(context, it)).find(Boolean);
  if (refusal) return { guard: { ...refusal, evidence } };
  const { slot } = patroni.primary ?? {};
  const isFailover =
    slot &&
    patroni.members.length > 1 &&
    rounds.some(it => it.stopped.includes(slot) && !stopsAll(context, it));
  return isFailover
    ? {
        guard: {
          guard: 'PrimaryKept',
          outcome: 'pass',
          sentence: `A current replica can succeed ${slot.name}.`,
          evidence,
          command: patronictl(context, slot, 'list'),
        },
      }
    : {};
}

/** All pods stop while their data differs, and any of them may start as the primary. */
export function brokenReplicationRisk(
  { context }: OperationCase,
  rounds: readonly Round[],
): Found {
  const { members = [], primary } = assessPatroni(context) ?? {};
  const broken = members.filter(
    it => !['primary', 'current', 'unconfirmed'].includes(it.standing),
  );
  if (
    members.length < 2 ||
    broken.length === 0 ||
    !members.some(it => it.state === 'running') ||
    !rounds.some(it => stopsAll(context, it))
  )
    return undefined;
  return {
    sentence: `Replication is broken: ${
      primary
        ? broken.slice(0, 3).map(describeMember).join(', ')
        : 'there is no primary'
    }. When the pods next start on this data, an outdated replica can become the primary, and later writes are lost.`,
  };
}

/** Patroni keeps the last primary's position outside the volumes. */
export function manualFailoverRisk(
  { context }: OperationCase,
  rounds: readonly Round[],
): Found {
  return assessPatroni(context) &&
    rounds.some(it => it.isRestore && stopsAll(context, it))
    ? {
        sentence:
          'Later writes are undone. Patroni remembers their position, so it may promote no restored pod. The operation then waits until you run the patronictl failover command that the status shows.',
      }
    : undefined;
}

/** What stopping a replica with a role does to clients. */
export function roleNotes(
  subject: OperationCase,
  rounds: readonly Round[],
): string[] {
  const { context } = subject;
  const patroni = assessPatroni(context);
  const stopped = rounds
    .flatMap(it => (it.isForced || stopsAll(context, it) ? [] : it.stopped))
    .filter(it => isUp(subject, it));
  const primaries = stopped
    .filter(it => roleOf(context, it)?.isPrimary)
    .map(it => it.name)
    .join(', ');
  const unchecked =
    'Replication is not checked: make sure that a replica is current, or a failover loses writes.';
  const { image } = context.set.workload ?? {};
  const { apparent } = replicationEvidence(context);
  const hasHiddenPrimary =
    isDataOpaque(context.set) &&
    !patroni &&
    stopped.length > 0 &&
    context.slots.length > 1 &&
    context.slots.every(it => !roleOf(context, it)) &&
    (apparent.primary === 'inside' ||
      apparent.primary === 'possible' ||
      (/^(?:Redis|Valkey)/.test(image?.name ?? '') && apparent.votes?.value));
  return [
    primaries &&
      (patroni
        ? `${primaries} is the primary. Writes pause until Patroni has promoted a replica.`
        : `${primaries} is the primary. ${unchecked}`),
    hasHiddenPrimary && `No label shows which pod is the primary. ${unchecked}`,
    patroni?.isPaused &&
      rounds.some(it => it.started.length > 0) &&
      'Patroni is paused, so it starts PostgreSQL in a new pod only after patronictl resume.',
    ...describeLostServices(
      context,
      context.slots.length === 1 ? rounds.flatMap(it => it.stopped) : stopped,
    ),
  ].flatMap(note => note || []);
}
