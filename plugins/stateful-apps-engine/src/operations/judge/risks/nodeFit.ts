import { findPlacement, mayRunReplica } from '../../../forecast/placement';
import { describeOversizedRequest } from '../../../status/placement/oversizedRequest';
import { nodesOfVolumes } from '../../../status/placement/scheduler';
import { RiskFinding } from '../riskRules';
import { Round, JudgedApp, setAtRevision } from '../Round';

/** A raised request that no allowed node could meet, even if it were empty. */
function oversizedRequest(
  { context }: JudgedApp,
  round: Round,
): string | undefined {
  const next = { ...context, set: setAtRevision(context, round.revision) };
  for (const resource of ['cpu', 'memory'] as const) {
    const wanted = next.set.scheduling?.[resource] ?? 0;
    if (wanted <= (context.set.scheduling?.[resource] ?? 0)) continue;
    for (const slot of round.started) {
      const nodes = (nodesOfVolumes(next, slot) ?? context.inputs.nodes).filter(
        it => mayRunReplica(next, it),
      );
      const excess = describeOversizedRequest(
        resource,
        wanted,
        slot.name,
        nodes,
      );
      if (excess)
        return `The new ${excess}. Its next pod stays Pending, unless an autoscaler adds a larger node. Check the unit.`;
    }
  }
  return undefined;
}

/** Places each round's new pods, and returns the answers other than yes. */
function doubtfulPlacements(
  { context }: JudgedApp,
  rounds: readonly Round[],
): Array<ReturnType<typeof findPlacement>> {
  const pods = new Map(
    context.slots.map(it => [it.ordinal, it.pod?.nodeName ?? '']),
  );
  return rounds.flatMap(({ started, revision }) => {
    const next = { ...context, set: setAtRevision(context, revision) };
    return started.flatMap(({ ordinal }) => {
      const place = findPlacement(next, ordinal, { pods, closed: new Set() });
      if (place.found !== 'no') pods.set(ordinal, place.node ?? '');
      return place.found === 'yes' ? [] : place;
    });
  });
}

/** A new pod for which no present node fits. */
export function nodeFitRisk(
  app: JudgedApp,
  rounds: readonly Round[],
): RiskFinding | undefined {
  const oversized = rounds.map(it => oversizedRequest(app, it)).find(Boolean);
  if (oversized) return { sentence: oversized };
  const adding = rounds.filter(
    it => it.replicas !== undefined && it.stopped.length === 0,
  );
  const unplaced = doubtfulPlacements(app, adding).find(
    it => it.found === 'no',
  );
  return unplaced && { sentence: unplaced.blocker.sentence };
}

/** The scheduling constraints that a plan passes without an answer. */
export function uncheckedPlacements(
  app: JudgedApp,
  rounds: readonly Round[],
): string[] {
  return doubtfulPlacements(app, rounds).flatMap(it =>
    it.found === 'unknown'
      ? `Whether a node fits each new pod: ${it.why}.`
      : [],
  );
}
