import {
  describeHostPaths,
  hostPathsLeftBy,
} from '../../../forecast/hostPaths';
import { findPlacement } from '../../../forecast/placement';
import { IdentitySlot } from '../../../status/context';
import { updatesAtOnce } from '../../../status/rollout/rollout';
import { RiskFinding } from '../riskRules';
import { isUp, JudgedApp, Round } from '../Round';

/** Whether the next pod can get another node, and no Consul server would resync it there. */
function mayStartEmpty(
  app: JudgedApp,
  round: Round,
  slot: IdentitySlot,
): boolean {
  const { context, consul } = app;
  const isAlone = round.isRolling && updatesAtOnce(context.set) === 1;
  const stopped = isAlone ? [slot] : round.stopped;
  const others = context.slots.filter(
    it => !stopped.some(({ ordinal }) => ordinal === it.ordinal),
  );
  if (consul?.quorum.leader && others.some(it => isUp(app, it))) return false;
  const elsewhere = findPlacement(context, slot.ordinal, {
    pods: new Map(others.map(it => [it.ordinal, it.pod?.nodeName ?? ''])),
    closed: new Set([slot.pod?.nodeName ?? '']),
  });
  return elsewhere.found !== 'no';
}

/** A stopped pod's successor may start on a node whose hostPath lacks its data. */
export function hostPathRisk(
  app: JudgedApp,
  rounds: readonly Round[],
): RiskFinding | undefined {
  const slots = rounds
    .filter(it => !it.isForced && !it.isInPlace)
    .flatMap(round =>
      round.stopped.filter(
        slot =>
          hostPathsLeftBy(app.context, slot).length > 0 &&
          mayStartEmpty(app, round, slot),
      ),
    );
  const warning = describeHostPaths(app.context, slots);
  if (!warning) return undefined;
  const [{ singleCopy }] = hostPathsLeftBy(app.context, slots[0]);
  return {
    sentence: `${warning} Back it up, and move it to a PVC whose volume ${
      singleCopy
        ? 'is a network disk, or has failover-mode durability'
        : 'is not a hostPath'
    }.`,
  };
}
