import { AppView, IdentityView } from '../../model';
import { Definitions } from './OperationDefinition';

/**
 * Without a leader, Consul commits no change, and any deleted server may be the
 * last with the data.
 */
export function hasLeader({ kind, quorum }: AppView): boolean {
  return kind !== 'consul' || quorum?.leader !== undefined;
}

function replicasWith(
  applies: (identity: IdentityView, view: AppView) => unknown,
) {
  return (view: AppView) =>
    view.identities
      .filter(it => it.role !== 'condemned' && applies(it, view))
      .map(({ ordinal }) => ({ ordinal }));
}

function canStop({ pod }: IdentityView, view: AppView): boolean {
  return pod !== undefined && !pod.deletionAt && hasLeader(view);
}

function otherMembers(view: AppView) {
  return hasLeader(view) ? view.otherMembers : [];
}

/** The operations on one replica or one Consul member. */
export const REPLICA_OPERATIONS = {
  'release-pod': {
    description: 'Force-deletes a pod on a lost node.',
    phrase: 'force-delete pod {app}-{ordinal} from its lost node',
    parameters: { ordinal: 'required' },
    permissions: [],
    consent: 'by-notes',
    data: 'kept',
    transitions: 'replan',
    offers: replicasWith(
      ({ pod, place }) =>
        pod?.deletionAt && place && place.nodeReady !== 'True',
    ),
    remedies: ['StuckOnLostNode'],
  },
  'recreate-claim': {
    description: 'Recreates a lost PVC.',
    phrase: 'recreate the lost PVC of {app}-{ordinal}, empty',
    parameters: { ordinal: 'required' },
    permissions: [],
    consent: 'by-notes',
    data: 'discarded',
    transitions: 'replan',
    offers: replicasWith(({ volumes }) =>
      volumes.some(
        ({ claim }) =>
          claim &&
          !claim.comesWithPod &&
          ['Lost', 'Missing'].includes(claim.phase),
      ),
    ),
    remedies: ['ClaimLost'],
    resultNamesLoss: true,
  },
  'restart-pod': {
    description: 'Replaces one pod.',
    phrase: 'delete pod {app}-{ordinal} to restart it',
    parameters: { ordinal: 'required' },
    permissions: [],
    consent: 'by-notes',
    data: 'kept',
    transitions: 'replan',
    offers: replicasWith(canStop),
    remedies: ['VolumeResizePending'],
    isForServices: true,
  },
  'refresh-volume': {
    description: "Deletes one server's data and resyncs it on an empty PVC.",
    phrase: 'delete the data of {app}-{ordinal} and resync it',
    parameters: { ordinal: 'required' },
    permissions: [],
    consent: 'by-notes',
    data: 'resynced',
    transitions: 'replan',
    offers: replicasWith(
      (identity, view) =>
        canStop(identity, view) &&
        identity.volumes.some(it => it.claim && it.holdsData) &&
        view.set.replicas > 1,
    ),
    isConsulOnly: true,
    resultNamesLoss: true,
  },
  'remove-peer': {
    description: 'Removes a stale Raft peer.',
    phrase: 'remove the stale Raft peer {nodeId}',
    parameters: { nodeId: 'required' },
    permissions: [],
    consent: 'by-notes',
    data: 'kept',
    transitions: 'replan',
    offers: view =>
      otherMembers(view).flatMap(({ nodeId, voter, gossip }) =>
        voter && nodeId && gossip !== 'alive' ? { nodeId } : [],
      ),
    remedies: ['GhostPeer'],
    isConsulOnly: true,
  },
  'force-leave': {
    description: 'Removes a failed member from gossip.',
    phrase: 'force-leave the failed member {member}',
    parameters: { member: 'required' },
    permissions: [],
    consent: 'by-notes',
    data: 'kept',
    transitions: 'replan',
    offers: view =>
      otherMembers(view).flatMap(({ name, gossip }) =>
        gossip === 'failed' ? { member: name } : [],
      ),
    isConsulOnly: true,
  },
} satisfies Definitions;
