import { ordinalOfClaim } from '../../common';
import { AssessContext } from '../context';
import { identityAt } from '../contextQueries';
import { matchesNodeName } from '../observed/addresses';
import { leftoverClaims } from '../volumes/claimViews';
import { locateData } from '../volumes/dataLocation';
import { formerIdentity } from './formerServers';
import { claimKeepsData } from './keepsData';
import { RosterEntry } from './RosterEntry';
import { ServerView } from './serverView';

const UNNAMED = '(unknown)';

/** The ordinals of leftover PVCs that could hold the data of an unrecorded server. */
function unclaimedOrdinals(context: AssessContext): number[] {
  const { lineage, incarnations } = context.inputs;
  return leftoverClaims(context).flatMap(({ name, phase }) => {
    const ordinal = ordinalOfClaim(name);
    const { uid } = context.claims.get(name)!;
    const { volume } = locateData(context, identityAt(context, ordinal));
    const isOfAnother =
      incarnations?.[ordinal]?.nodeId !== undefined ||
      lineage?.servers.some(({ claim }) => claim?.uid === uid);
    return volume?.claimName === name &&
      phase === 'Bound' &&
      claimKeepsData(context, name, uid) &&
      !isOfAnother
      ? ordinal
      : [];
  });
}

function place(
  context: AssessContext,
  entry: RosterEntry,
  leftover: NonNullable<RosterEntry['leftover']>,
): void {
  entry.leftover = leftover;
  if (entry.name === UNNAMED) {
    entry.name = identityAt(context, leftover.ordinal).name;
  }
}

/**
 * Finds the PVCs of Raft peers that this StatefulSet never ran, as after a
 * reinstall with fewer replicas. The lineage names them. Without it, a leftover
 * PVC is a possible copy, which matters only while there is no leader.
 */
export function placeLeftoverVoters(
  context: AssessContext,
  views: readonly ServerView[],
  roster: readonly RosterEntry[],
): void {
  const unrecorded: RosterEntry[] = [];
  for (const entry of roster) {
    if (!entry.raft || entry.slot || entry.gossip.status === 'alive') continue;
    if (formerIdentity(context, entry)) continue;
    const { ordinal, claim } =
      context.inputs.lineage?.servers.find(it => it.nodeId === entry.nodeId) ??
      {};
    if (ordinal === undefined) unrecorded.push(entry);
    else if (claim && claimKeepsData(context, claim.name, claim.uid)) {
      place(context, entry, { ordinal, isCertain: true });
    }
  }
  if (unrecorded.length === 0 || views.some(({ probe }) => probe.leader)) {
    return;
  }
  for (const ordinal of unclaimedOrdinals(context)) {
    const { name } = identityAt(context, ordinal);
    const open = unrecorded.filter(it => it.raft?.voter && !it.leftover);
    const entry =
      open.find(it => matchesNodeName(it.name, name)) ??
      open.find(it => it.name === UNNAMED);
    if (entry) place(context, entry, { ordinal, isCertain: false });
  }
}
