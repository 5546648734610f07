import { isPodReady } from '../machinery/isPodReady';
import { KubeObject } from '../types';

/** Reasons that alternate for the same problem. */
const SAME: ReadonlyMap<string, string> = new Map([
  ['ErrImagePull', 'image cannot be pulled'],
  ['ImagePullBackOff', 'image cannot be pulled'],
  ['Error', 'crashes'],
  ['CrashLoopBackOff', 'crashes'],
]);

/** A pod in a few words; `first` is the one that had the name at the beginning. */
export function describePod(
  pod: KubeObject | undefined,
  first: KubeObject | undefined,
): string {
  if (!pod) return 'none';
  const which = pod.metadata.uid === first?.metadata.uid ? 'first' : 'new';
  return `${which}, ${describeState(pod)}`;
}

function describeState(pod: KubeObject): string {
  const { status = {} } = pod;
  if (pod.metadata.deletionTimestamp) return 'terminating';
  const [container] = status.containerStatuses ?? [];
  const { waiting, terminated } = container?.state ?? {};
  const why = SAME.get((waiting ?? terminated)?.reason);
  if (why) return why;
  if (status.phase !== 'Running') return 'pending';
  return isPodReady(pod) ? 'ready' : 'not ready';
}
