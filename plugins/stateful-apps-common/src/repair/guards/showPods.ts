import { StatefulSetFacts } from '../../model';
import { shellCommand } from '../../lib/shell';

/** The line that shows the pods of an app with their nodes, and the claims. @internal */
export function showPodsCommand({ namespace }: StatefulSetFacts): string {
  return shellCommand`kubectl -n ${namespace} get pods,pvc -o wide`;
}
