import { CreateAppRequest } from '../../model';
import { resolveConsulOptions } from '../consul/options';
import { consulInputSchema } from './inputSchemas';
import { parseWith } from './parseWith';
import { toRequest } from './parse';

/**
 * What the input of `stateful-apps:consul:create` asks for, with every
 * choice made and checked by every rule. Whether an image is well-formed is
 * checked for `mode: render` only: else the preflight tells it.
 *
 * @throws InputError with all that is wrong, field by field.
 * @public
 */
export function parseConsulInput(input: unknown): CreateAppRequest {
  const parsed = parseWith(consulInputSchema, input);
  return toRequest(parsed, resolveConsulOptions(parsed));
}
