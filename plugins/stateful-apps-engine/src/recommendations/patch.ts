import { ConsulTraits, quote, recreateCommand, shellCommand } from '../common';
import { pointer } from '../operations/steps/writes/changeArgument';
import { AdviceCase, PatchPlan } from './AdviceCheck';

/** Appends an argument to the agent. Empty if a script starts the agent. */
export function addArgument(consul: ConsulTraits, value: string): object[] {
  if (!consul.append) return [];
  return [{ op: 'add', path: pointer(consul, `${consul.append}/-`), value }];
}

/** Makes Consul leave on shutdown. Empty if a script starts the agent. */
export function leaveOnTerminate(consul: ConsulTraits): object[] {
  return addArgument(consul, '-hcl=leave_on_terminate = true');
}

/** Removes a field from the Consul container. */
export function removeField(consul: ConsulTraits, field: string): object {
  return { op: 'remove', path: pointer(consul, field) };
}

/** Changes the pod template, which triggers a rollout. */
export function patchTemplate(
  { object }: AdviceCase,
  podSpec: object,
): PatchPlan {
  return {
    type: 'strategic',
    object,
    body: () => ({ spec: { template: { spec: podSpec } } }),
    remakes: false,
  };
}

/** Changes single fields of the StatefulSet, by JSON pointer. */
export function patchFields(
  { object }: AdviceCase,
  operations: object[],
  remakes = false,
): PatchPlan {
  return { type: 'json', object, body: () => operations, remakes };
}

/** The file in which the user saves the patch. */
const FILE = 'advice.yaml';

/**
 * The commands that apply a patch. Changing an immutable field recreates the
 * object; a StatefulSet's pods keep running.
 */
export function patchCommands({ type, object, remakes }: PatchPlan): string[] {
  const { kind, name, namespace } = object;
  const resource = kind.toLowerCase();
  const kubectl = shellCommand`kubectl -n ${namespace}`;
  if (type === 'create') return [`${kubectl} apply -f ${FILE}`];
  const how = `--type=${type} --patch-file=${FILE}`;
  if (!remakes) return [`${kubectl} patch ${resource} ${quote(name)} ${how}`];
  return [
    `${kubectl} get ${resource} ${quote(name)} -o yaml > before.yaml`,
    `kubectl patch --local -f before.yaml ${how} -o yaml > after.yaml`,
    recreateCommand(kind, 'after.yaml', object),
  ];
}
