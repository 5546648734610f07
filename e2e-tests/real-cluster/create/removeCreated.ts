import { Run } from '../Run';
import { CREATION_NAMESPACES } from './creations';

/**
 * Deletes the created apps, which would otherwise take CPU from later stages.
 */
export async function removeCreated({ kubectl, prefix }: Run): Promise<void> {
  const { apply, render } = CREATION_NAMESPACES;
  const namespaces = [apply, render].map(each => `${prefix}-${each}`);
  await kubectl.run(['delete', 'namespace', '--wait=false', ...namespaces]);
}
