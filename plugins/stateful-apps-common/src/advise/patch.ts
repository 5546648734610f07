import { ArgumentFacts, ConsulTraits } from '../model';

function pointer({ container }: ConsulTraits, path: string): string {
  return `/spec/template/spec/containers/${container}/${path}`;
}

/** Operations of a JSON patch that change one argument, and none if it is another by then. @internal */
export function changeArgument(
  consul: ConsulTraits,
  argument: ArgumentFacts,
  value: string,
): object[] {
  const path = pointer(consul, argument.path);
  return [
    { op: 'test', path, value: argument.value },
    { op: 'replace', path, value },
  ];
}

/** Operation that gives the agent one more argument; none where a script starts it. @internal */
export function addArgument(consul: ConsulTraits, value: string): object[] {
  if (!consul.append) return [];
  return [{ op: 'add', path: pointer(consul, `${consul.append}/-`), value }];
}

/** Operation that has Consul leave whenever it is ended; none where a script starts it. @internal */
export function leaveOnTerminate(consul: ConsulTraits): object[] {
  return addArgument(consul, '-hcl=leave_on_terminate = true');
}

/** Operation that takes a field of the container away. @internal */
export function removeField(consul: ConsulTraits, field: string): object {
  return { op: 'remove', path: pointer(consul, field) };
}
