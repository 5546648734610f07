import { evidence } from '../../../assess/checks/check';
import { AssessContext } from '../../../assess/context';
import { Evidence } from '../../../model';
import {
  hostOffCommand,
  hostOffConfirmations,
  hostOffEvidence,
} from '../../confirmations';

/** By which an administrator tells Kubernetes the same for all pods of a node. */
const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service';

/** What is known of a machine whose node is not ready, or gone. @internal */
export interface LostHost {
  /** Who has said that it is off for good; only a person can know. */
  saidBy?: string;
  evidence: Evidence[];
  /** What it is like and what to do, as the end of a sentence that begins with its name. */
  advice: string;
  /** The command by which a person says that it is off. */
  command: string;
}

/**
 * Looks for the word of a person on this outage. One on an earlier outage does
 * not count: the machine was on again since.
 *
 * @param podUid - of the pod that it ran.
 * @internal
 */
export function findLostHost(
  context: AssessContext,
  name: string,
  podUid: string,
): LostHost {
  const node = context.nodes.get(name);
  const outage = node?.readySince ?? podUid;
  const word = hostOffConfirmations(context).find(
    it => it.node === name && it.outage === outage,
  );
  const taint = node?.taints.find(({ key }) => key === OUT_OF_SERVICE);
  const object = `Node/${name}`;
  return {
    ...(word && { saidBy: word.who }),
    evidence: [
      evidence(
        object,
        'status.conditions[Ready]',
        node?.ready ?? 'Node not found',
        node?.readySince,
      ),
      ...(taint ? [evidence(object, 'spec.taints', taint.key)] : []),
      ...(word ? [hostOffEvidence(context, word)] : []),
    ],
    advice: `${
      node ? 'is unreachable' : 'no longer exists in Kubernetes'
    }. Make sure that the host is permanently off, and confirm that with the command`,
    command: hostOffCommand(context, { node: name, outage }),
  };
}
