const PATH = /^\/[\w.~/-]{0,255}$/;

/**
 * Whether a path may be requested from a web server. The path is appended to
 * the pod's proxy URL, so it must not be able to leave that URL.
 *
 * @public
 */
export function isWebPath(path: string): boolean {
  return (
    PATH.test(path) &&
    !path.includes('//') &&
    path.split('/').every(segment => segment !== '.' && segment !== '..')
  );
}
