import { KubeObject } from '../../types';
import { isPlainObject } from '../patch/isPlainObject';

const ANNOTATION = 'kubectl.kubernetes.io/last-applied-configuration';
const KUBECTL = 'kubectl';

/**
 * If kubectl moves from client-side to server-side apply, keeps its
 * last-applied annotation current, so that it can move back.
 */
export function syncLastApplied(
  manager: string,
  object: KubeObject,
  configuration: Record<string, any>,
): void {
  const { annotations } = object.metadata;
  if (manager !== KUBECTL || annotations?.[ANNOTATION] === undefined) return;
  const others = { ...configuration.metadata?.annotations };
  delete others[ANNOTATION];
  const applied = {
    ...configuration,
    metadata: {
      ...configuration.metadata,
      annotations: Object.keys(others).length > 0 ? others : undefined,
    },
  };
  object.metadata.annotations = {
    ...annotations,
    [ANNOTATION]: `${JSON.stringify(withSortedFields(applied))}\n`,
  };
}

function withSortedFields(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withSortedFields);
  if (!isPlainObject(value)) return value;
  return Object.fromEntries(
    Object.keys(value)
      .sort()
      .map(name => [name, withSortedFields(value[name])]),
  );
}
