import { AppView, IdentityView, RepairRequest } from '../model';

/**
 * Without a leader, Consul commits no change, and any deleted server may be the
 * last with the data.
 */
function hasLeader({ kind, quorum }: AppView): boolean {
  return kind !== 'consul' || quorum?.leader !== undefined;
}

function ofIdentity(view: AppView, identity: IdentityView): RepairRequest[] {
  const { ordinal, pod, place, volumes } = identity;
  const claims = volumes.flatMap(({ claim }) =>
    claim && !claim.comesWithPod ? claim.phase : [],
  );
  const hasData = volumes.some(({ claim, holdsData }) => claim && holdsData);
  const isEnding = pod?.deletionAt !== undefined;
  const isHeld = isEnding && place && place.nodeReady !== 'True';
  const canEnd = pod && !isEnding && hasLeader(view);
  const requests: Array<RepairRequest | false | undefined> = [
    isHeld && { repair: 'release-pod', ordinal },
    claims.some(phase => phase === 'Lost' || phase === 'Missing') && {
      repair: 'recreate-claim',
      ordinal,
    },
    canEnd && { repair: 'restart-pod', ordinal },
    canEnd &&
      hasData &&
      view.kind === 'consul' &&
      view.set.replicas > 1 && { repair: 'refresh-volume', ordinal },
  ];
  return requests.flatMap(request => request || []);
}

function ofMembers(view: AppView): RepairRequest[] {
  if (!hasLeader(view)) return [];
  return view.otherMembers.flatMap(({ name, nodeId, voter, gossip }) => [
    ...(voter && nodeId && gossip !== 'alive'
      ? [{ repair: 'remove-peer' as const, nodeId }]
      : []),
    ...(gossip === 'failed'
      ? [{ repair: 'force-leave' as const, member: name }]
      : []),
  ]);
}

function ofSet(view: AppView): RepairRequest[] {
  const { replicas, rollout } = view.set;
  const isStuck =
    rollout !== undefined &&
    view.identities.some(
      ({ state, pod }) => state === 'needs-person' && pod && !pod.ready,
    );
  return [
    ...(isStuck ? [{ repair: 'free-rollout' as const }] : []),
    ...(replicas > 0 && hasLeader(view)
      ? [{ repair: 'restart' as const }, { repair: 'roll-back' as const }]
      : []),
    { repair: 'scale', replicas },
    ...ofSettings(view),
  ];
}

function ofSettings(view: AppView): RepairRequest[] {
  const { isCreated, address } = view.set;
  const pods = view.identities.flatMap(({ pod }) => pod ?? []);
  const { image } = pods.find(it => it.revision === 'update') ?? pods[0] ?? {};
  const requests: RepairRequest[] = [];
  if (isCreated) requests.push({ repair: 'update', settings: {} });
  if (view.kind !== 'consul') return requests;
  if (image && hasLeader(view)) requests.push({ repair: 'upgrade', image });
  if (isCreated && address?.scheme === 'https')
    requests.push({ repair: 'renew-certificate' });
  return requests;
}

/**
 * The maintenance operations that make sense for an app in its current state.
 * Each operation's plan decides whether it is allowed and what it loses.
 */
export function offerRepairs(view: AppView): RepairRequest[] {
  return [
    ...view.identities
      .filter(({ role }) => role !== 'condemned')
      .flatMap(identity => ofIdentity(view, identity)),
    ...ofMembers(view),
    ...ofSet(view),
  ];
}
