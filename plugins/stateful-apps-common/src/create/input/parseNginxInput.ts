import { CreateAppRequest } from '../../model';
import { resolveNginxOptions } from '../nginx/options';
import { nginxInputSchema } from './nginxInputSchema';
import { parseWith } from './parseWith';
import { toRequest } from './parse';

/**
 * What the input of `stateful-apps:nginx:create` asks for, with every
 * choice made and checked by every rule. Whether an image is well-formed is
 * checked for `mode: render` only: else the preflight tells it.
 *
 * @throws InputError with all that is wrong, field by field.
 * @public
 */
export function parseNginxInput(input: unknown): CreateAppRequest {
  const parsed = parseWith(nginxInputSchema, input);
  return toRequest(parsed, resolveNginxOptions(parsed));
}
