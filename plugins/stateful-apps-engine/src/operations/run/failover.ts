import { AppInputs, RepairRun } from '../../common';
import { AssessContext, IdentitySlot } from '../../status/context';
import { createContext } from '../../status/createContext';
import {
  assessPatroni,
  positionAt,
  REPORT_LAG_MS,
} from '../../status/replication/patroni';
import {
  describeMember,
  primaryFix,
} from '../../status/replication/patroniAdvice';
import {
  successorsOf,
  whyNoSuccessor,
} from '../../status/replication/succession';
import { roundsOf } from '../judge/Round';
import { dueSince } from '../steps/progress';

/** By then, Patroni has reported the position that the primary had when a step became due. */
const REPORTED_MS = 12_000;

/**
 * Why a step may not stop the primary yet. A replica counts as current for half a
 * minute after its replication breaks, so it must first show the writes up to this step.
 */
export function pendingSuccessor(
  run: RepairRun,
  step: number,
  inputs: AppInputs,
): string | undefined {
  if (run.steps[step].startedAt || !inputs.pods.some(it => it.patroni))
    return undefined;
  const context = createContext(inputs);
  const { primary, members = [], clock } = assessPatroni(context) ?? {};
  const [{ stopped, isForced, isRestore }] = roundsOf(context, [
    run.plan.steps[step].action,
  ]);
  const left = members.filter(it => !stopped.includes(it.slot));
  if (
    !primary ||
    !clock ||
    left.includes(primary) ||
    members.length < 2 ||
    run.plan.risks?.some(it => it.code === 'BrokenReplication') ||
    isForced ||
    isRestore
  )
    return undefined;
  const at = Math.max(
    dueSince(run, step) + REPORTED_MS,
    context.now - REPORT_LAG_MS,
  );
  const wanted =
    at > context.now
      ? Infinity
      : (positionAt(clock, at) ?? clock.positions[0].position);
  const hasAll = ({ position = 0 }) => position >= wanted;
  // After a scale to zero, any pod can start as the primary.
  const isConfirmed =
    left.length > 0
      ? successorsOf(left).some(hasAll)
      : members.every(it => it.standing === 'down' || hasAll(it));
  return (
    whyNoSuccessor(context, stopped)?.sentence ??
    (isConfirmed
      ? undefined
      : `Waiting for a replica to report the latest writes of ${primary.slot.name}.`)
  );
}

/** What a step with `needsPrimary` still waits for. Only the pods that the run has started must follow. */
export function pendingPrimary(
  { plan, approvedAt }: RepairRun,
  context: AssessContext,
  targets: readonly IdentitySlot[],
): string | undefined {
  if (
    !plan.steps.some(
      ({ action }) => action?.type === 'await' && action.needsPrimary,
    )
  )
    return undefined;
  const patroni = assessPatroni(context);
  if (!patroni?.primary) {
    const isLate =
      patroni &&
      context.now - (patroni.clock.noPrimarySince ?? Infinity) >
        2 * REPORT_LAG_MS;
    return `There is no primary yet.${
      isLate
        ? ` ${primaryFix(context, patroni).sentence} The status has the command.`
        : ''
    }`;
  }
  const behind = patroni.members.find(
    ({ slot, standing }) =>
      targets.includes(slot) &&
      standing !== 'primary' &&
      standing !== 'current' &&
      !(
        Date.parse(slot.pod?.creationTimestamp ?? '') <
        Date.parse(approvedAt) - 1_000
      ),
  );
  return behind && `${describeMember(behind)}.`;
}
