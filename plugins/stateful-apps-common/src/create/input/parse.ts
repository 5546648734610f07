import { InputError } from '@backstage/errors';
import { z } from 'zod/v3';
import { AppOptions, CreateAppRequest } from '../../model';
import {
  requireSecurityChoices,
  resolveConsulOptions,
} from '../consul/options';
import { CreateInput, NginxInput } from '../inputTypes';
import { imagesOf } from '../manifests';
import { resolveNginxOptions } from '../nginx/options';
import { checkImageReference } from './checkPodSettings';
import { convertInput } from './convertInput';
import { pathsOf } from './givenInputs';
import { consulInputSchema, nginxInputSchema } from './inputSchemas';
import { createAppRequestSchema } from './requestSchema';

const SHOWN = 20;

const NO_SETTINGS = [
  ...['cluster', 'namespace', 'name', 'entityRef', 'entity', 'expectedOwner'],
  ...['mode', 'targetPath', 'useDefaults', 'gitLfs', 'protectClaims'],
  ...['ifExists', 'overwritePages'],
];

/**
 * Parses external input with a schema.
 *
 * @param root - a leading path segment to omit from errors, because the sender
 * does not use it.
 * @throws InputError that lists the problems by field.
 */
export function parseWith<T>(
  schema: z.ZodType<T>,
  input: unknown,
  root?: string,
): T {
  const result = schema.safeParse(convertInput(input, schema));
  if (result.success) return result.data;
  const problems = result.error.issues.map(({ path, message }) => {
    const [first, ...rest] = path;
    const name = (first === root ? rest : path).join('.');
    return name ? `${name}: ${message}` : message;
  });
  const more = problems.length - SHOWN;
  throw new InputError(
    `${problems.slice(0, SHOWN).join('\n')}${more > 0 ? `\nand ${more} more` : ''}`,
  );
}

/** Render mode has no preflight, so images are validated here. */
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
 * Builds a request from an action's input and resolved options, and checks
 * every rule that needs no preflight.
 *
 * @throws InputError that lists the problems by field.
 */
function toRequest(
  input: CreateInput & Pick<NginxInput, 'image' | 'html' | 'overwritePages'>,
  options: AppOptions,
): CreateAppRequest {
  const defaultedImages = [
    ...(input.image ? [] : ['app' as const]),
    ...(input.html?.source === 'git' && !input.html.image
      ? ['git' as const]
      : []),
  ];
  const { cluster, namespace, name, entityRef, entity, mode } = input;
  const schema =
    mode === 'render' ? renderedRequestSchema : createAppRequestSchema;
  const request: CreateAppRequest = {
    ref: { cluster, namespace, name },
    ...(entityRef !== undefined && { entityRef }),
    ...(entity && { entity }),
    ...(input.expectedOwner && { expectedOwner: input.expectedOwner }),
    ...(input.ifExists && { ifExists: input.ifExists }),
    ...(defaultedImages.length > 0 && { defaultedImages }),
    // A render has no app whose settings it could keep.
    ...(mode !== 'render' && {
      given: pathsOf(input).filter(it => !NO_SETTINGS.includes(it)),
    }),
    ...(input.overwritePages && { overwritePages: true }),
    options,
  };
  return parseWith(schema, request, 'options');
}

/**
 * Validates the input of `stateful-apps:consul:create` and fills in defaults.
 * Image references are validated only for `mode: render`; otherwise the
 * preflight reports them.
 *
 * @throws InputError that lists the problems by field.
 *
 * @public
 */
export function parseConsulInput(input: unknown): CreateAppRequest {
  const parsed = parseWith(consulInputSchema, input);
  if (parsed.mode === 'render') requireSecurityChoices(parsed);
  return toRequest(parsed, resolveConsulOptions(parsed));
}

/**
 * Validates the input of `stateful-apps:nginx:create` and fills in defaults.
 * Image references are validated only for `mode: render`; otherwise the
 * preflight reports them.
 *
 * @throws InputError that lists the problems by field.
 *
 * @public
 */
export function parseNginxInput(input: unknown): CreateAppRequest {
  const parsed = parseWith(nginxInputSchema, input);
  return toRequest(parsed, resolveNginxOptions(parsed));
}

/**
 * Validates an API request to create an app.
 *
 * @throws InputError that lists the problems by field.
 */
export function parseCreateAppRequest(body: unknown): CreateAppRequest {
  return parseWith(createAppRequestSchema, body);
}
