import { evidence } from '../../assess/checks/check';
import { ServerView } from '../../assess/consul/ServerView.part';
import { AssessContext } from '../../assess/context/AssessContext';
import { IdentitySlot } from '../../assess/context/IdentitySlot';
import { shellCommand } from '../../lib/shell';
import { Fence } from './Fence';
import { isOnLostNode } from './isOnLostNode';
import { KnownServer } from './KnownServer';
import { findLostHost } from '../consul/fencing/lostHosts';

/**
 * Kubernetes keeps a pod whose node cannot say that it has ended. It takes two
 * things of a person: the word that the machine is off, and to let the pod go.
 */
function fenceOnLostNode(
  context: AssessContext,
  { pod, name }: IdentitySlot,
): Fence | undefined {
  if (!pod?.nodeName || !isOnLostNode(context, pod)) return undefined;
  const { nodeName, uid } = pod;
  const { saidBy, advice, ...machine } = findLostHost(context, nodeName, uid);
  const release = `let ${name} go from its lost node`;
  return saidBy
    ? {
        state: 'open',
        why: `is held by ${nodeName}, which is off for good by the word of ${saidBy}. Now ${release}, by the repair of this name or by the command`,
        evidence: machine.evidence,
        command: shellCommand`kubectl -n ${context.set.namespace} delete pod ${name} --force --grace-period=0`,
      }
    : {
        ...machine,
        state: 'open',
        why: `may still run on ${nodeName}, which ${advice}, and then ${release}`,
      };
}

/**
 * Of a server whose pod was not replaced: another container may run there by
 * now, or it is the server itself.
 *
 * @param view - what answers in the pod now.
 * @internal
 */
export function fenceInPod(
  context: AssessContext,
  slot: IdentitySlot,
  view: ServerView | undefined,
  { nodeId }: KnownServer,
): Fence {
  const { pod, name } = slot;
  const now = view?.probe.nodeId;
  if (now && now !== nodeId) {
    return {
      state: 'fenced',
      why: `went with its container; ${name} runs another server now`,
      evidence: [
        evidence(`Consul/${name}`, '/v1/agent/self NodeID', now, view.probe.at),
      ],
    };
  }
  return (
    fenceOnLostNode(context, slot) ?? {
      state: 'open',
      why: `may run in ${name}, whose server does not say who it is`,
      evidence: [evidence(`Pod/${name}`, 'status.phase', pod?.phase)],
    }
  );
}
