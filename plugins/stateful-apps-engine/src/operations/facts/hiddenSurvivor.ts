import { listNames, RecordedServer, RECOVER_BY_HAND } from '../../common';
import { isAccessDenied } from '../../status/consul/probeAccess';
import { dataClaimOf, recordsOf } from '../../status/consul/recordedServers';
import { hasHiddenLog, ServerView } from '../../status/consul/serverView';
import { AssessContext } from '../../status/context';
import { hostOf } from '../../status/observed/addresses';
import { locateData } from '../../status/volumes/dataLocation';

/** Why the record cannot vouch for a server, as the rest of a sentence. */
function findDoubt(
  context: AssessContext,
  views: readonly ServerView[],
  { slot, probe }: ServerView,
): string | undefined {
  const { raft } = context.inputs;
  const others = views.filter(
    it =>
      it.slot !== slot &&
      (it.probe.peers?.length || it.probe.raft?.lastLogIndex),
  );
  if (others.length > 0)
    return `its data cannot be compared with the data of ${listNames(others.map(it => it.slot.name))}`;
  const [record] = recordsOf(context, slot);
  if (!raft || !record) return 'Backstage has no record of that server';
  const claim = dataClaimOf(context, slot);
  if (!claim || !locateData(context, slot).isCertain)
    return 'its data is not known to be on a PVC, which would identify it';
  if (!record.hasSameClaim)
    return `the UID of PVC ${claim.name} is not the recorded one`;
  // A peer that the record lacks cannot be fenced.
  const { peers = [] } = probe;
  if (peers.length > raft.servers.length)
    return 'it has more Raft peers than Backstage has recorded';
  const known = [
    ...raft.servers.map(it => hostOf(it.address)),
    ...context.slots.map(it => it.pod?.podIP),
  ];
  return peers.every(it => known.includes(hostOf(it)))
    ? undefined
    : 'it has a Raft peer that Backstage has not recorded';
}

/**
 * Identifies, by the record and its PVC, the only server with data if it cannot
 * check tokens. The repair compares its `node-id` file when it saves the data.
 *
 * @returns an empty object if no server is in that state.
 */
export function findHiddenSurvivor(
  context: AssessContext,
  views: readonly ServerView[],
): { view?: ServerView; record?: RecordedServer; refusal?: string } {
  const view = views.find(it => hasHiddenLog(it) && it.probe.leader === '');
  if (!view || views.some(it => it.probe.leader) || isAccessDenied(context))
    return {};
  const doubt = findDoubt(context, views, view);
  if (!doubt) return { view, record: recordsOf(context, view.slot)[0] };
  return {
    refusal: `${view.slot.name} has Raft data, but cannot check tokens until it has a leader. Its log is hidden, and ${doubt}. Keep its data. If no leader is elected and the missing servers cannot return, recover manually: ${RECOVER_BY_HAND}`,
  };
}
