import { RepairRequest } from '@stateful-apps/backstage-plugin-common';
import {
  checkImageReference,
  checkQuantity,
  convertSettings,
  normalizeQuantity,
  OPERATION_PARAMETERS,
  OperationParameter,
  OPERATIONS,
  ParameterDefinition,
} from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod';
import { parseSchedule } from '../lib/schedule';

/** Consul node IDs are UUIDs. */
const nodeId = z
  .string()
  .regex(
    /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i,
    'must be a Consul node ID, as listed by "consul operator raft list-peers"',
  );

/** Becomes a command argument, so it must not look like an option. */
const member = z
  .string()
  .max(253)
  .regex(
    /^[A-Za-z0-9_][\w.-]*$/,
    'must be a member name, as listed by "consul members"',
  );

/** Read as the create actions read it, so `1 GiB` is `1Gi`. */
const size = z
  .string('must be a size, such as 2Gi')
  .max(64)
  .transform(normalizeQuantity)
  .superRefine((text, context) => {
    const message = checkQuantity(text, 'bytes');
    if (message) context.addIssue({ code: 'custom', message });
  });

const image = z
  .string('must be a version or an image, such as hashicorp/consul:1.22.5')
  .trim()
  .superRefine((text, context) => {
    const message = checkImageReference(text);
    if (message) context.addIssue({ code: 'custom', message });
  });

const schedule = z
  .string('must be a schedule, such as 6h, 0 3 * * * or off')
  .transform(text => text.trim().replace(/\s+/g, ' '))
  .superRefine((text, context) => {
    const parsed = parseSchedule(text);
    if (parsed.type === 'invalid') context.addIssue(parsed.error);
  });

/** Deeper nesting than any setting has would overflow the stack of the code that compares requests. */
function isShallow(value: unknown, levels = 32): boolean {
  if (typeof value !== 'object' || value === null) return true;
  return (
    levels > 0 && Object.values(value).every(it => isShallow(it, levels - 1))
  );
}

/** JSON text in a query. The plan validates each setting, because they depend on the kind of app. */
const settings = z.preprocess(
  value => {
    try {
      return typeof value === 'string' ? JSON.parse(value) : value;
    } catch {
      return value;
    }
  },
  z
    .record(
      z.string().max(64),
      z.unknown().refine(it => isShallow(it), 'is nested too deeply'),
      'must be a JSON object of the settings that change',
    )
    .transform(convertSettings),
);

function objectName(what: string) {
  const message = `must be the name of a ${what}`;
  return z
    .string(message)
    .trim()
    .toLowerCase()
    .regex(/^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$/, message);
}

/** Becomes the end of each VolumeSnapshot's name. */
const setName = z
  .string()
  .trim()
  .toLowerCase()
  .max(63, 'must have at most 63 characters')
  .regex(/^[a-z0-9]+((-+|\.)[a-z0-9]+)*$/, {
    error: ({ input }) =>
      `must have only letters, digits, dots and dashes, such as ${
        String(input)
          .slice(0, 63)
          .match(/[a-z0-9]+/g)
          ?.join('-') ?? 'before-upgrade'
      }`,
  });

/** The keys of a restore travel in the URL of its plan. */
const MAX_KEYS = 100;

/** Not trimmed: a restore must change exactly the keys that the comparison showed. */
const key = z.string().min(1, 'must not be empty').max(2048);

const restore = z
  .object({
    repair: z.literal('restore'),
    backup: z
      .string('must be the ID of a backup')
      .trim()
      .regex(/^\w[\w.-]{0,99}$/, 'must be the ID of a backup'),
    keys: z
      .array(key)
      .min(1, 'must name a key; omit it to restore all data')
      .max(
        MAX_KEYS,
        `must have at most ${MAX_KEYS} keys; use a prefix for more`,
      )
      // The plan's ID must not depend on the order of the selection.
      .transform(keys => [...new Set(keys)].sort())
      .optional(),
    prefix: key.optional(),
    safetyBackup: z.literal('skip').optional(),
  })
  .strict()
  .refine(({ keys, prefix }) => !keys || prefix === undefined, {
    path: ['prefix'],
    message: 'cannot be combined with keys',
  });

/** @param count - parses a number, which is a string in a query. */
function requestSchema(count: z.ZodType<number>): z.ZodType<RepairRequest> {
  const parserOf = ({ type, of, limits }: ParameterDefinition): z.ZodType => {
    const { maximum = 2 ** 31 - 1 } = limits ?? {};
    return {
      count: count.refine(it => it <= maximum, `must be at most ${maximum}`),
      'object-name': objectName(of ?? 'Kubernetes object'),
      'set-name': setName,
      'node-id': nodeId,
      member,
      size,
      schedule,
      'schedule-of': z.literal('restore-tests', 'must be restore-tests'),
      image,
      settings,
    }[type];
  };
  const operations = Object.entries(OPERATIONS).map(
    ([repair, { parameters = {} }]) =>
      z.strictObject({
        repair: z.literal(repair),
        ...Object.fromEntries(
          Object.entries(parameters).map(([name, presence]) => {
            const parser = parserOf(
              OPERATION_PARAMETERS[name as OperationParameter],
            );
            return [name, presence === 'required' ? parser : parser.optional()];
          }),
        ),
      }),
  );
  return z.discriminatedUnion('repair', [
    z.strictObject({ repair: z.literal('quorum') }),
    ...operations,
    restore,
  ]) as z.ZodType<RepairRequest>;
}

/** A repair request in a JSON body. */
export const repairRequestSchema = requestSchema(
  z.preprocess(
    it =>
      typeof it === 'string' && /^\d{1,10}$/.test(it.trim()) ? Number(it) : it,
    z.number().int().nonnegative(),
  ),
);

/** A repair request in the query of `GET …/repair-plan`. Default: `quorum`. */
export const repairQuerySchema = z.preprocess(
  query => ({ repair: 'quorum', ...(query as object) }),
  requestSchema(
    z
      .string()
      .regex(/^\d{1,10}$/, 'must be a whole number')
      .transform(Number),
  ),
);

/** OpenAPI's `date-time`, converted to UTC. RFC 3339 allows any offset, and lowercase letters. */
const dateTime = z
  .string()
  .toUpperCase()
  .pipe(z.iso.datetime({ offset: true }))
  .transform(it => new Date(it).toISOString());

/** The body that approves a repair. */
export const approvalSchema = z
  .object({
    id: z.guid('must be a UUID').optional(),
    request: repairRequestSchema,
    planId: z.string().regex(/^[0-9a-f]{64}$/, 'must be the ID of a plan'),
    expiresAt: dateTime,
    name: z.string().max(253),
    acceptsLoss: z.boolean().default(false),
    acceptsStaleSurvivor: z.boolean().optional(),
    acceptsForeignBackup: z.boolean().optional(),
    acceptsRisks: z.array(z.string().trim().max(64)).max(32).optional(),
    reason: z
      .string()
      .trim()
      .min(1, 'must give a reason for the repair')
      .max(500)
      .regex(/^\P{Cc}*$/u, 'must be one line of text'),
  })
  .strict();
