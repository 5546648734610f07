import { StatefulSetFacts } from '../../model';
import { shellCommand } from '../../lib/shell';

/** The line that shows all that a StatefulSet says of itself. @internal */
export function showStatefulSetCommand({
  namespace,
  name,
}: StatefulSetFacts): string {
  return shellCommand`kubectl -n ${namespace} get statefulset ${name} -o yaml`;
}
