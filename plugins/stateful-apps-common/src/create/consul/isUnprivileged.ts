import { ConsulOptions } from '../../model';

/**
 * Whether pods run as the image's user from the start. The course runs the
 * image as it comes, whose entry point starts as root and gives that up.
 *
 * @internal
 */
export function isUnprivileged({
  preset,
  podSecurity,
}: ConsulOptions): boolean {
  return preset === 'recommended' || podSecurity !== undefined;
}
