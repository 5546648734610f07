import { AppOptions, CreateAppRequest } from '../../model';
import { checkImageReference } from '../checks/checkImageReference';
import { imagesOf } from '../imagesOf';
import { createAppRequestSchema } from './requestSchema';
import { CreateInput } from './CreateInput';
import { parseWith } from './parseWith';

/** No preflight looks at what is rendered. */
const renderedRequestSchema = createAppRequestSchema.superRefine(
  ({ options }, context) => {
    for (const { path, image } of imagesOf(options)) {
      const message = checkImageReference(image);
      if (!message) continue;
      context.addIssue({ code: 'custom', path: ['options', ...path], message });
    }
  },
);

/**
 * The request of an action's input and its resolved options, checked by every
 * rule that does not wait for a preflight.
 *
 * @throws InputError with all that is wrong, field by field.
 * @internal
 */
export function toRequest(
  input: CreateInput,
  options: AppOptions,
): CreateAppRequest {
  const { cluster, namespace, name, entityRef, entity, mode } = input;
  const schema =
    mode === 'render' ? renderedRequestSchema : createAppRequestSchema;
  const request: CreateAppRequest = {
    ref: { cluster, namespace, name },
    ...(entityRef !== undefined && { entityRef }),
    ...(entity && { entity }),
    ...(input.expectedOwner && { expectedOwner: input.expectedOwner }),
    options,
  };
  return parseWith(schema, request, 'options');
}
