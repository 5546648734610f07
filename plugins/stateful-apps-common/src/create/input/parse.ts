import { InputError } from '@backstage/errors';
import { z } from 'zod/v3';
import { AppOptions, CreateAppRequest } from '../../model';
import { resolveConsulOptions } from '../consul/options';
import { imagesOf } from '../manifests';
import { resolveNginxOptions } from '../nginx/options';
import { checkImageReference } from './checkPodSettings';
import { consulInputSchema, nginxInputSchema } from './inputSchemas';
import { createAppRequestSchema } from './requestSchema';
import { CreateInput } from './types';

const SHOWN = 20;

/**
 * What an outside input is by its schema.
 *
 * @param root - path of the part of the schema whose name the sender does not know.
 * @throws InputError with all that is wrong, field by field.
 * @internal
 */
export function parseWith<T>(
  schema: z.ZodType<T>,
  input: unknown,
  root?: string,
): T {
  const result = schema.safeParse(input);
  if (result.success) return result.data;
  const problems = result.error.issues.map(({ path, message }) => {
    const [first, ...rest] = path;
    const name = (first === root ? rest : path).join('.');
    return name ? `${name}: ${message}` : message;
  });
  const more = problems.length - SHOWN;
  throw new InputError(
    `${problems.slice(0, SHOWN).join('\n')}${
      more > 0 ? `\nand ${more} more` : ''
    }`,
  );
}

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
function toRequest(input: CreateInput, options: AppOptions): CreateAppRequest {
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

/**
 * A request to create an app, as it came from outside.
 *
 * @throws InputError with all that is wrong, field by field.
 * @public
 */
export function parseCreateAppRequest(body: unknown): CreateAppRequest {
  return parseWith(createAppRequestSchema, body);
}
