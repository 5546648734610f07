import { ArgumentFacts, ConsulTraits } from '../../../common';

export function pointer({ container }: ConsulTraits, path: string): string {
  return `/spec/template/spec/containers/${container}/${path}`;
}

/**
 * JSON patch operations that change one argument. The patch fails if the
 * argument has changed meanwhile.
 */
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
