import { AssessContext } from '../../../assess/context/AssessContext';
import { PodTermination } from '../../facts/Ending';
import { podTerminationsOf } from '../../facts/endingsOf';
import { KnownServer } from '../../facts/KnownServer';
import { lossSeenSince } from '../../facts/lossSeenSince';

/** Verdicts tell since when in whole seconds. */
const SECOND_MS = 1_000;

/** Without a leader nobody is taken into raft. */
function cameAfterLoss(
  context: AssessContext,
  { from }: PodTermination,
): boolean {
  const change = context.inputs.history.find(
    ({ to }) => to.podUid === from.podUid,
  );
  const lostAt = Date.parse(lossSeenSince(context) ?? '');
  return Date.parse(change?.at ?? '') > lostAt + SECOND_MS;
}

/**
 * Servers whose pods ended after raft's configuration was last told: each may
 * have joined meanwhile, also one that was never asked. What an identity ran
 * before a server that is told of had left raft by then.
 *
 * @param told - raft's ids of the servers that are told of.
 * @internal
 */
export function terminatedServers(
  context: AssessContext,
  told: ReadonlySet<string>,
): KnownServer[] {
  const { inputs, set } = context;
  const isTold = (nodeId = '') => told.has(nodeId);
  const past = new Set<number>();
  return podTerminationsOf(context).flatMap((ending): KnownServer[] => {
    const { ordinal, from } = ending;
    const last = inputs.incarnations?.[ordinal];
    if (isTold(from.nodeId) || isTold(last?.nodeId)) past.add(ordinal);
    // Without a node its containers were never started.
    const hasRun = from.nodeName !== undefined;
    if (past.has(ordinal) || !hasRun || cameAfterLoss(context, ending)) {
      return [];
    }
    const { nodeId } = from;
    const name = `${set.name}-${ordinal}`;
    return [{ name, ending, ...(nodeId && { nodeId }) }];
  });
}
