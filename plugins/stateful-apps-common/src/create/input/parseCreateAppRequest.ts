import { CreateAppRequest } from '../../model';
import { createAppRequestSchema } from './requestSchema';
import { parseWith } from './parseWith';

/**
 * A request to create an app, as it came from outside.
 *
 * @throws InputError with all that is wrong, field by field.
 * @public
 */
export function parseCreateAppRequest(body: unknown): CreateAppRequest {
  return parseWith(createAppRequestSchema, body);
}
