import { NodeFacts, shellCommand } from '../../../common';
import { AssessContext } from '../../../status/context';
import {
  isLive,
  timeSince,
  unknownReason,
} from '../../../status/contextQueries';
import { evidence } from '../../../status/evidence';
import { Fence, PodTermination } from '../RepairFacts';
import { findLostHost } from './lostHosts';

/**
 * By default, a node stays Ready through a partition of up to 50 s, and its
 * kubelet learns of a deletion only afterwards. A kubelet that renews its Lease
 * later than this has seen the deletion. A running replacement on the same
 * node does not shorten the wait: see ADR 32.
 */
const DELETION_SEEN_MS = 70_000;

/** How often a kubelet renews its Lease. */
const RENEWAL_MS = 10_000;
const SILENT_MS = 6 * RENEWAL_MS;

/**
 * A node can stay Ready for minutes after a partition, so only a late enough
 * Lease renewal proves that its kubelet stopped the pod. `readySince` uses the
 * node's clock; all other timestamps use the API server's.
 */
function fenceOfReady(
  context: AssessContext,
  node: NodeFacts,
  { at, ordinal, from }: PodTermination,
): Fence {
  const { inputs, set, slots } = context;
  const { name, readySince } = node;
  const lease = inputs.nodeLeases?.find(it => it.node === name);
  const ready = evidence(
    `Node/${name}`,
    'status.conditions[Ready]',
    node.ready,
    readySince,
  );
  const shown = {
    lease: name,
    command: shellCommand`kubectl -n kube-node-lease get lease ${name} -o yaml`,
  };
  if (!lease?.renewedAt) {
    return {
      ...shown,
      state: 'waiting',
      why: `ran on ${name}, and it is unknown whether it has stopped: ${lease?.unknown ?? `the Lease of ${name} has not been read yet`}`,
      evidence: [ready],
    };
  }
  const { renewedAt, resumedAt, aheadMs = 0 } = lease;
  // The replacement pod can be created only after the old pod was deleted.
  const successor = slots.find(slot => slot.ordinal === ordinal)?.pod;
  const since = Math.max(
    Date.parse(successor?.creationTimestamp ?? at),
    Date.parse(resumedAt ?? at),
    Date.parse(readySince ?? at) - aheadMs,
  );
  const found = {
    ...shown,
    evidence: [
      ready,
      evidence(`Lease/${name}`, 'metadata.managedFields', renewedAt, renewedAt),
    ],
  };
  // A force deletion does not shorten a grace period that has already begun.
  const graceSeconds = Math.max(
    set.terminationGracePeriodSeconds,
    from.gracePeriodSeconds ?? 0,
  );
  const needed = since + DELETION_SEEN_MS + graceSeconds * 1000;
  if (Date.parse(renewedAt) >= needed) {
    return { ...found, state: 'fenced', why: `stopped on ${name}` };
  }
  if (timeSince(context, renewedAt)! > SILENT_MS) {
    return {
      ...found,
      state: 'open',
      why: `may still be running on ${name}. The node is Ready, but its kubelet has been silent since ${renewedAt}. Bring the node back, or wait until Kubernetes marks it as unreachable`,
    };
  }
  return {
    ...found,
    state: 'waiting',
    // The proof is the first renewal after the wait. Renewals drift, so the mean
    // keeps a countdown from jumping.
    fencedAt: needed + RENEWAL_MS / 2,
    why: `ran on ${name} until recently, and counts as stopped once the node has renewed its Lease for ${DELETION_SEEN_MS / 1000} s plus the pod's grace period of ${graceSeconds} s`,
  };
}

/** Checks whether a node has stopped a pod that Kubernetes has deleted. */
export function fenceOfNode(
  context: AssessContext,
  ending: PodTermination,
): Fence {
  const { podUid, nodeName = '' } = ending.from;
  const node = context.nodes.get(nodeName);
  if (!isLive(context, 'nodes')) {
    return {
      state: 'waiting',
      why: `ran on ${nodeName}, whose state is unknown: ${unknownReason(context, 'nodes')}`,
      evidence: [],
    };
  }
  if (node?.ready === 'True') return fenceOfReady(context, node, ending);
  const { saidBy, condition, host, ...found } = findLostHost(
    context,
    nodeName,
    podUid,
  );
  return saidBy
    ? {
        ...found,
        state: 'fenced',
        why: `stopped on ${nodeName}, which ${saidBy} confirmed is permanently off`,
      }
    : {
        ...found,
        state: 'open',
        why: `may still be running on ${nodeName}, which ${condition}`,
        unconfirmed: host,
      };
}
