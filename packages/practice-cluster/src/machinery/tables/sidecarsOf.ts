import { KubeObject } from '../../types';

/** Names of the init containers that run on beside the others. */
export function sidecarsOf({ spec }: KubeObject): Set<string> {
  const all: any[] = spec?.initContainers ?? [];
  return new Set(
    all.flatMap(({ name, restartPolicy }) =>
      restartPolicy === 'Always' ? [name] : [],
    ),
  );
}
