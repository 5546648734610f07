import { z } from 'zod/v3';
import { claimField, createFields, fields } from './fields';
import { ConsulInput, NginxInput } from './types';

const antiAffinity = z
  .object({
    type: z
      .enum(['required', 'preferred', 'off'])
      .describe('`required`: no two servers ever share a node.'),
    topologyKey: fields.topologyKey.optional(),
  })
  .strict()
  .describe('How servers are kept apart. Left out: required, by node.');

const leave = z
  .object({
    enabled: z
      .boolean()
      .describe('Whether a pod that is shut down runs `consul leave` first.'),
    gracePeriodSeconds: fields.gracePeriodSeconds.optional(),
  })
  .strict();

/**
 * Input of `stateful-apps:consul:create`. Rules between fields are checked by
 * `parseConsulInput`.
 *
 * @public
 */
export const consulInputSchema: z.ZodType<ConsulInput> = z
  .object({
    ...createFields,
    preset: z
      .enum(['course', 'recommended'])
      .describe(
        'What is taken for all that is left out. `course`: the course’s cluster, without a volume. `recommended`: with volumes, a readiness probe, a disruption budget and encrypted gossip. Left out: `recommended`.',
      )
      .optional(),
    servers: fields.servers.optional(),
    image: fields.image
      .describe('Image of Consul, for example `hashicorp/consul:1.22`.')
      .optional(),
    persistence: z
      .discriminatedUnion('type', [fields.none, fields.emptyDir, claimField])
      .describe(
        'Where the data of a server lie. `none`: in the container, and gone with it. `emptyDir`: gone with the pod. `claim`: on a volume of its own.',
      )
      .optional(),
    antiAffinity: antiAffinity.optional(),
    leave: leave.optional(),
    gossipEncryption: z
      .boolean()
      .describe('Whether gossip is encrypted, by a key made for this cluster.')
      .optional(),
    tls: z
      .boolean()
      .describe(
        'Whether servers speak TLS to each other and HTTPS to clients, by certificates of an authority made for this cluster.',
      )
      .optional(),
    acls: z
      .boolean()
      .describe(
        'Whether access needs a token; the bootstrap token lies in a Secret.',
      )
      .optional(),
    readinessProbe: z
      .boolean()
      .describe('A probe that asks the server itself, leader or not.')
      .optional(),
    podManagementPolicy: z
      .enum(['OrderedReady', 'Parallel'])
      .describe('Whether pods come up one after another or all at once.')
      .optional(),
    publishNotReadyAddresses: z
      .boolean()
      .describe('Whether DNS knows servers before they are ready.')
      .optional(),
    minQuorum: z
      .number()
      .int()
      .min(0)
      .max(9)
      .describe(
        'Number of servers below which autopilot removes none; 0 is Consul’s own default. For example 2 for three servers.',
      )
      .optional(),
    backupSchedule: z
      .string()
      .describe(
        'When to take backups: an interval such as `6h`, a cron expression in UTC such as `0 3 * * *`, or `off`. Requires `statefulApps.backups`. Default: `statefulApps.backups.schedule`.',
      )
      .optional(),
  })
  .strict();

/**
 * Input of `stateful-apps:nginx:create`. Rules between fields, and those on
 * pages, are checked by `parseNginxInput`.
 *
 * @public
 */
export const nginxInputSchema: z.ZodType<NginxInput> = z
  .object({
    ...createFields,
    replicas: fields.replicas.optional(),
    image: fields.image
      .describe('Image of nginx, for example `nginx:stable`.')
      .optional(),
    html: z
      .discriminatedUnion('source', [
        z.object({ source: z.literal('generated') }).strict(),
        z
          .object({
            source: z.literal('inline'),
            pages: z
              .record(z.string())
              .describe(
                'Pages by ordinal, without scripts, for example `{"0": "<h1>First</h1>"}`. An identity without a page gets a generated one.',
              ),
          })
          .strict(),
        z
          .object({
            source: z.literal('git'),
            repository: fields.repository,
            ref: fields.ref.optional(),
            image: fields.image
              .describe('Image with git, for example `alpine/git:latest`.')
              .optional(),
          })
          .strict(),
      ])
      .describe(
        'What each identity serves. `generated`: a page that states who it is. `inline`: pages given here. `git`: a folder of a repository. Left out: `generated`.',
      )
      .optional(),
    volume: z
      .discriminatedUnion('type', [fields.emptyDir, claimField])
      .describe(
        'Where the pages lie. `emptyDir`: gone with the pod. `claim`: on a volume of its own. Left out: a claim of 1Gi.',
      )
      .optional(),
  })
  .strict();
