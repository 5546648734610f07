import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';
import { InputError } from '@backstage/errors';
import { JsonObject } from '@backstage/types';
import {
  convertInput,
  isBlank,
} from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod/v3';

/** The part of JSON Schema that zod derives for an action's input. */
export interface Schema {
  type?: string | string[];
  description?: string;
  default?: unknown;
  const?: unknown;
  enum?: unknown[];
  anyOf?: Schema[];
  properties?: Record<string, Schema>;
  items?: Schema;
  $ref?: string;
}

/** Resolves references, and merges the variants of a union into one object. */
function flatten(schema: Schema, root: Schema): Schema {
  const { $ref, anyOf, ...rest } = schema;
  if ($ref)
    return {
      ...flatten(
        $ref
          .split('/')
          .slice(1)
          .reduce((at: any, key) => at[key], root),
        root,
      ),
      ...rest,
    };
  return anyOf
    ? {
        ...rest,
        type: 'object',
        properties: Object.assign(
          {},
          ...anyOf.map(it => flatten(it, root).properties),
        ),
      }
    : schema;
}

const mapValues = <T, U>(
  record: Record<string, T>,
  map: (value: T, key: string) => U,
): Record<string, U> =>
  Object.fromEntries(
    Object.entries(record).map(([key, value]) => [key, map(value, key)]),
  );

/** The schema to publish. The scaffolder checks it before the action runs, and its messages name no fix. */
export function loosen(schema: Schema, root = schema): Schema {
  const {
    type,
    description,
    default: usual,
    enum: choices,
    properties,
    items,
  } = flatten(schema, root);
  return JSON.parse(
    JSON.stringify({
      type:
        schema === root
          ? type
          : type && [
              ...new Set(
                [
                  type,
                  'string',
                  type === 'string' ? 'number' : [],
                  'null',
                ].flat(),
              ),
            ],
      description,
      default: usual,
      enum: choices && [...choices, '', null],
      properties: properties && mapValues(properties, it => loosen(it, root)),
      items: items && loosen(items, root),
    }),
  );
}

/** Completes a short reference, such as `guests`. */
function completeRef(target: any, key: string, defaultKind: string): void {
  const text = target?.[key];
  if (typeof text !== 'string' || !/^\s*(\w+:|[-\w]+\/)?[-.\w]+\s*$/.test(text))
    return;
  target[key] = stringifyEntityRef(
    parseEntityRef(text.trim(), { defaultKind }),
  );
}

/**
 * An action's input without its blank fields.
 *
 * @param narrowing - the inputs whose absence makes the action touch more.
 * @throws InputError if one of those is blank, and none has a value.
 */
export function normalizeInput(
  given: JsonObject,
  narrowing: readonly string[],
): JsonObject {
  const input = Object.fromEntries(
    Object.entries(given).filter(([, it]) => it !== undefined && !isBlank(it)),
  );
  const blank = narrowing.find(it => isBlank(given[it]));
  if (blank && narrowing.every(it => input[it] === undefined))
    throw new InputError(
      `The input is not valid. ${blank}: is blank. Give a value, or omit it to include everything.`,
    );
  if (typeof input.reason === 'string')
    input.reason = input.reason.replace(/\s+/g, ' ');
  completeRef(input, 'entityRef', 'component');
  return input;
}

/** A create action's input, with its short forms written out. It is not validated yet. */
export function completeInput<T>(given: unknown, schema: z.ZodType<T>): T {
  const input: any = convertInput(given, schema);
  for (const name of ['persistence', 'volume']) {
    if (typeof input[name] !== 'object') continue;
    const { storageClassName: storageClass, ...volume } = input[name];
    const isEmpty = !storageClass && Object.keys(volume).length === 0;
    input[name] = isEmpty
      ? undefined
      : { type: 'claim', ...(storageClass && { storageClass }), ...volume };
  }
  completeRef(input, 'expectedOwner', 'group');
  completeRef(input.entity, 'owner', 'group');
  completeRef(input.entity, 'system', 'system');
  return input;
}
