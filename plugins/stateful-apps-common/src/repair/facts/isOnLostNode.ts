import { AssessContext } from '../../assess/context/AssessContext';
import { isLive } from '../../assess/context/isLive';
import { PodFacts } from '../../model';

/** Whether nobody is left who could end a pod: its node does not answer, or is gone. @internal */
export function isOnLostNode(
  context: AssessContext,
  pod: PodFacts | undefined,
): boolean {
  return (
    pod?.nodeName !== undefined &&
    isLive(context, 'nodes') &&
    context.nodes.get(pod.nodeName)?.ready !== 'True'
  );
}
