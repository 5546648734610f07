import {
  HEALTH_STATES,
  PROTECTION_STATES,
  RESTORE_TEST_STATES,
} from '@stateful-apps/backstage-plugin-common';
import {
  ADVICE_REASONS,
  APP_SORT_KEYS,
} from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod';

const DNS_LABEL = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/;
const DNS_SUBDOMAIN =
  /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;
const MAX_VALUES = 50;

const namespace = z
  .string()
  .max(63)
  .regex(DNS_LABEL, 'must be a DNS-1123 label, for example "course"');

const name = z
  .string()
  .max(253)
  .regex(DNS_SUBDOMAIN, 'must be a DNS-1123 subdomain, for example "consul-0"');

/** Text that reaches the database, where PostgreSQL rejects NUL. */
export const storedText = z
  .string()
  .refine(it => !it.includes('\0'), 'must not contain NUL');

/** The Kubernetes plugin does not restrict cluster names. */
const cluster = storedText.min(1).max(253);

/** `kubectl get nodes -o name` prints the prefix. */
const node = z
  .string()
  .trim()
  .toLowerCase()
  .transform(it => it.replace(/^nodes?\//, ''))
  .pipe(name);

const flag = z
  .enum(['true', 'false'])
  .default('false')
  .transform(text => text === 'true');

/** A parameter that may be given once or several times. */
function several<T extends z.ZodType>(item: T) {
  return z
    .union([item.transform(value => [value]), z.array(item).max(MAX_VALUES)])
    .optional();
}

/** The path of one app. */
export const appRefSchema = z.object({ cluster, namespace, name });

/** The query of `GET /apps`. */
export const listQuerySchema = z
  .object({
    cluster: several(cluster),
    namespace: several(namespace),
    kind: several(z.enum(['consul', 'web', 'other'])),
    state: several(z.enum(HEALTH_STATES)),
    owner: several(z.string().trim().toLowerCase().min(1).max(400)),
    mine: flag,
    node: several(node),
    search: z.string().max(100).optional(),
    entityRef: z.string().min(1).max(400).optional(),
    dataAtRisk: flag,
    protection: several(z.enum(PROTECTION_STATES)),
    restoreTest: several(z.enum(RESTORE_TEST_STATES)),
    unproven: flag,
    singleCopy: flag,
    unknownCopies: flag,
    noRecentBackup: flag,
    recommendation: several(z.enum(ADVICE_REASONS)),
    details: flag,
    sort: z.enum(APP_SORT_KEYS).optional(),
    order: z.enum(['asc', 'desc']).optional(),
    limit: z.coerce.number().int().min(1).max(200).default(50),
    cursor: z.string().min(1).max(2000).optional(),
  })
  .strict();

/** The query of a timeline. */
export const timelineQuerySchema = z
  .object({
    limit: z.coerce.number().int().min(1).max(200).default(50),
    cursor: z.string().min(1).max(200).optional(),
  })
  .strict();

/** The largest number of pods that a forecast simulates. */
const MAX_PODS = 100;

const ordinals = z
  .array(z.number().int().nonnegative().max(2_147_483_647))
  .min(1)
  .max(MAX_PODS);

/** The scenarios that affect nodes, each with further fields. */
function nodeQuestions<T extends z.ZodRawShape>(fields: T) {
  return [
    z.strictObject({ type: z.literal('lose-node'), node, ...fields }),
    z.strictObject({ type: z.literal('drain-node'), node, ...fields }),
    z.strictObject({
      type: z.literal('replace-nodes'),
      node: node.optional(),
      nodeSelector: z
        .union([z.string(), z.record(z.string(), z.string())])
        .optional(),
      ...fields,
    }),
    z.strictObject({
      type: z.literal('zone-outage'),
      zone: z.string().trim().min(1).max(63),
      ...fields,
    }),
  ] as const;
}

/** The body of a forecast request for a cluster. */
export const clusterForecastSchema = z.discriminatedUnion(
  'type',
  nodeQuestions({
    cluster: cluster.trim(),
    limit: listQuerySchema.shape.limit,
    cursor: listQuerySchema.shape.cursor,
    accept: z.array(z.string().max(600)).max(200).optional(),
  }),
);

/** The query of the node list. */
export const nodesQuerySchema = z.strictObject({ cluster });

/** The body of a forecast request. */
export const forecastQuestionSchema = z.discriminatedUnion('type', [
  z.object({ type: z.literal('lose-pods'), ordinals }).strict(),
  z.object({ type: z.literal('delete-pods'), ordinals }).strict(),
  ...nodeQuestions({}),
  z
    .object({
      type: z.literal('scale'),
      replicas: z.number().int().nonnegative().max(MAX_PODS),
    })
    .strict(),
  z.object({ type: z.literal('roll-out') }).strict(),
]);

/** The query of requests that write. */
export const writeQuerySchema = z.object({ dryRun: flag }).strict();

/** The body of a deletion. */
export const deletionSchema = z
  .object({
    deleteClaims: z.boolean(),
    deleteData: z.boolean().optional(),
    deleteSecrets: z.boolean(),
  })
  .strict();

const after = z.coerce.number().int().nonnegative().optional();

/** The query of the event streams. */
export const streamQuerySchema = z.object({ after }).strict();

/** The query of an app's logs. */
export const logsQuerySchema = z.object({ previous: flag }).strict();

/** The query of the stream of an app's logs. */
export const logStreamQuerySchema = z
  .object({ previous: flag, after })
  .strict();
