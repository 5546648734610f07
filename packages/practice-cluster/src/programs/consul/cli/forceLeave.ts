import { ProcessContext } from '../../Command';
import { change } from './change';
import { ClientSettings } from './ClientSettings';
import { fail } from './fail';

/** `consul force-leave NODE`. */
export function forceLeave(
  context: ProcessContext,
  args: readonly string[],
  settings: ClientSettings,
) {
  const [name] = args.filter(arg => !arg.startsWith('-'));
  if (name === undefined) {
    fail(context, 'A single node name must be specified to force leave.');
    return;
  }
  const path = `/v1/agent/force-leave/${name}`;
  const failure = 'Error force leaving';
  change(context, settings, { method: 'PUT', path, failure }, '');
}
