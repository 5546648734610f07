import { quote, shellCommand } from '../../lib/shell';
import { PatchPlan } from '../AdviceCheck';

/** The file that a person saves the patch in. */
const FILE = 'advice.yaml';

/**
 * The commands that apply a patch. An object whose field Kubernetes does not
 * change is made anew; the pods of a StatefulSet stay meanwhile.
 *
 * @internal
 */
export function patchCommands({ type, object, remakes }: PatchPlan): string[] {
  const { kind, name, namespace } = object;
  const resource = kind.toLowerCase();
  const kubectl = shellCommand`kubectl -n ${namespace}`;
  if (type === 'create') return [`${kubectl} apply -f ${FILE}`];
  const how = `--type=${type} --patch-file=${FILE}`;
  if (!remakes) return [`${kubectl} patch ${resource} ${quote(name)} ${how}`];
  const keepPods = kind === 'StatefulSet' ? ' --cascade=orphan' : '';
  return [
    `${kubectl} get ${resource} ${quote(name)} -o yaml > before.yaml`,
    `kubectl patch --local -f before.yaml ${how} -o yaml > after.yaml`,
    `kubectl replace --force${keepPods} -f after.yaml`,
  ];
}
