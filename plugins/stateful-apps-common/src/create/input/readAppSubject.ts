import { z } from 'zod/v3';
import { AppOptions, CreateAppRequest } from '../../model';
import { fields } from './fields';
import { parseWith } from './parse';
import { appRefSchema } from './requestSchema';

/** Which app a request is about. @public */
export type AppSubject = Pick<CreateAppRequest, 'ref' | 'entityRef'> & {
  kind: AppOptions['kind'];
};

const schema = z.object({
  ref: appRefSchema,
  entityRef: fields.entityRef.optional(),
  options: z.object({ kind: z.enum(['consul', 'nginx']) }),
});

/**
 * Which app a request to create one is about, and no more: to read the rest
 * takes time, which only those get who may ask for it.
 *
 * @throws InputError with all that is wrong, field by field.
 * @public
 */
export function readAppSubject(body: unknown): AppSubject {
  const { ref, entityRef, options } = parseWith(schema, body);
  return { ref, ...(entityRef && { entityRef }), kind: options.kind };
}
