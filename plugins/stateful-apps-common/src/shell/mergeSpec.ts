import { StatefulSetFacts } from '../model';
import { shellCommand } from '../lib/shell';

/** The line that changes fields in the spec of a StatefulSet and leaves the others as they are. @internal */
export function patchSpecCommand(
  { namespace, name }: StatefulSetFacts,
  spec: object,
): string {
  const patch = JSON.stringify({ spec });
  return shellCommand`kubectl -n ${namespace} patch statefulset ${name} --type=merge -p ${patch}`;
}
