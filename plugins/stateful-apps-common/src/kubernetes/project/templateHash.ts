import { asRecord } from '../../lib/json';

/** The annotation with which `kubectl rollout restart` changes a pod template. */
export const RESTARTED_AT = 'kubectl.kubernetes.io/restartedAt';

/** FNV-1a of a pod template without that annotation. The template itself is not kept, because it can hold secrets. */
export function hashTemplate(
  template: Record<string, unknown> | undefined,
): number {
  const { labels, annotations } = asRecord(template?.metadata) ?? {};
  const text = JSON.stringify([
    labels,
    { ...asRecord(annotations), [RESTARTED_AT]: undefined },
    template?.spec,
  ]);
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index++)
    hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  return hash;
}
