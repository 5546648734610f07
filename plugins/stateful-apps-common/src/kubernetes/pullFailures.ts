/** The waiting reasons of a container that cannot get its image, and what each says about the container. */
export const PULL_FAILURES: ReadonlyMap<string, string> = new Map([
  ['ErrImagePull', 'cannot pull its image'],
  ['ImagePullBackOff', 'cannot pull its image'],
  [
    'ErrImageNeverPull',
    'has imagePullPolicy Never, and the node lacks its image',
  ],
  ['InvalidImageName', 'has an invalid image name'],
  [
    'ImageInspectError',
    'has an image that the container runtime cannot resolve',
  ],
]);

/** Whether the kubelet has stopped trying for now. A first failed pull is retried at once. */
export function isPullStuck(reason = ''): boolean {
  return PULL_FAILURES.has(reason) && reason !== 'ErrImagePull';
}
