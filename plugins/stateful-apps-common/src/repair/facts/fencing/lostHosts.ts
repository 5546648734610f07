import { evidence } from '../../../assess/checks/check';
import { AssessContext } from '../../../assess/context';
import { Evidence } from '../../../model';
import {
  hostOffCommand,
  hostOffConfirmations,
  hostOffEvidence,
} from '../confirmations';

/**
 * The taint that tells Kubernetes a node is shut down. It is shown as evidence
 * only.
 */
const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service';

/** A host whose Node is not ready or was deleted. */
export interface LostHost {
  /**
   * The user who confirmed that it is permanently off, which the plugin cannot
   * detect.
   */
  saidBy?: string;
  evidence: Evidence[];
  /**
   * Its state and what to do, as the rest of a sentence that begins with its
   * name.
   */
  advice: string;
  /** The command that confirms it is off. */
  command: string;
}

/**
 * Looks for a host-off confirmation for this outage. A confirmation for an
 * earlier outage does not count, because the host has been on since.
 *
 * @param podUid - The UID of the pod that it ran.
 */
export function findLostHost(
  context: AssessContext,
  name: string,
  podUid: string,
): LostHost {
  const node = context.nodes.get(name);
  const outage = node?.readySince ?? podUid;
  const confirmation = hostOffConfirmations(context).find(
    it => it.node === name && it.outage === outage,
  );
  const taint = node?.taints.find(({ key }) => key === OUT_OF_SERVICE);
  const object = `Node/${name}`;
  return {
    ...(confirmation && { saidBy: confirmation.who }),
    evidence: [
      evidence(
        object,
        'status.conditions[Ready]',
        node?.ready ?? 'Node not found',
        node?.readySince,
      ),
      ...(taint ? [evidence(object, 'spec.taints', taint.key)] : []),
      ...(confirmation ? [hostOffEvidence(context, confirmation)] : []),
    ],
    advice: `${
      node ? 'is unreachable' : 'no longer exists in Kubernetes'
    }. Make sure that the host is permanently off, and confirm that with the command`,
    command: hostOffCommand(context, { node: name, outage }),
  };
}
