import { z } from 'zod/v3';
import {
  AppOptions,
  appRefSchema,
  CreateAppRequest,
  fields,
  parseWith,
} from '../../common';

/** Which app a request is about. */
export type AppSubject = Pick<CreateAppRequest, 'ref' | 'entityRef'> & {
  kind: AppOptions['kind'];
};

const schema = z.object({
  ref: appRefSchema,
  entityRef: fields.entityRef.optional(),
  options: z.object({ kind: z.enum(['consul', 'nginx']) }),
});

/**
 * Reads only which app a create request is about. Full validation is expensive,
 * so it runs after authorization.
 *
 * @throws InputError that lists the problems by field.
 */
export function readAppSubject(body: unknown): AppSubject {
  const { ref, entityRef, options } = parseWith(schema, body);
  return { ref, ...(entityRef && { entityRef }), kind: options.kind };
}
