import { z } from 'zod/v3';
import { agentFields } from '../companyFields';
import { ConsulInput, NginxInput } from '../inputTypes';
import { claimField, createFields, fields, imageField } from './fields';

const antiAffinity = z
  .object({
    type: z
      .enum(['required', 'preferred', 'off'])
      .describe('`required`: no two servers ever share a node.')
      .optional(),
    topologyKey: fields.topologyKey.optional(),
  })
  .strict()
  .describe('Pod anti-affinity of the servers. Default: required, by node.');

const leave = z
  .object({
    enabled: z
      .boolean()
      .describe('Runs `consul leave` before a pod shuts down.')
      .optional(),
    gracePeriodSeconds: fields.gracePeriodSeconds.optional(),
  })
  .strict();

/**
 * Input of `stateful-apps:consul:create`. Rules between fields are checked by
 * `parseConsulInput`.
 */
export const consulInputSchema: z.ZodType<ConsulInput> = z
  .object({
    ...createFields,
    preset: z
      .enum(['course', 'recommended'])
      .describe(
        'Supplies the defaults of all other options. `course`: a minimal cluster for learning, without a volume. `recommended`: with PVCs, a readiness probe, a PodDisruptionBudget, gossip encryption, TLS and ACLs. Default: `recommended`.',
      )
      .optional(),
    servers: fields.servers.optional(),
    image: imageField
      .describe(
        'Consul image, for example `hashicorp/consul:1.22.5`. Default: the running image, or that of `statefulApps.create.defaultImages`.',
      )
      .optional(),
    persistence: z
      .discriminatedUnion('type', [fields.none, fields.emptyDir, claimField])
      .describe(
        'Where a server stores its data. `none`: in the container, and lost with it. `emptyDir`: lost with the pod. `claim`: on its own PVC.',
      )
      .optional(),
    antiAffinity: antiAffinity.optional(),
    leave: leave.optional(),
    gossipEncryption: z
      .boolean()
      .describe(
        'Enables gossip encryption with a key generated for this cluster.',
      )
      .optional(),
    gossipSecret: fields.gossipSecret.optional(),
    ...agentFields,
    tls: z
      .boolean()
      .describe(
        'Enables TLS between servers and HTTPS for clients, with a CA generated for this cluster. Default for a new app: `true` with the recommended preset or with `acls`. `render` requires a value in those cases.',
      )
      .optional(),
    acls: z
      .boolean()
      .describe(
        'Enables ACLs. The bootstrap token is stored in a Secret. Default for a new app: `true` with the recommended preset, with which `render` requires a value.',
      )
      .optional(),
    readinessProbe: z
      .boolean()
      .describe(
        'Adds a readiness probe that passes even without a leader. With the recommended preset, a new server is ready only once it is a voter.',
      )
      .optional(),
    podManagementPolicy: z
      .enum(['OrderedReady', 'Parallel'])
      .describe('Whether pods start one at a time or all at once.')
      .optional(),
    publishNotReadyAddresses: z
      .boolean()
      .describe('Publishes the servers in DNS before they are ready.')
      .optional(),
    minQuorum: z
      .number()
      .int()
      .min(0)
      .max(9)
      .describe(
        'Autopilot does not remove dead servers below this number, for example 2 for three servers. Consul’s own default is 0.',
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
 */
export const nginxInputSchema: z.ZodType<NginxInput> = z
  .object({
    ...createFields,
    replicas: fields.replicas.optional(),
    image: imageField
      .describe(
        'nginx image, for example `nginx:stable`. Default: the running image, or that of `statefulApps.create.defaultImages`.',
      )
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
                'Pages by ordinal, without scripts, for example `{"0": "<h1>First</h1>"}`. A replica without a page gets a generated one.',
              ),
          })
          .strict(),
        z
          .object({
            source: z.literal('git'),
            repository: fields.repository,
            ref: fields.ref.optional(),
            image: imageField
              .describe('Image with git, for example `alpine/git:latest`.')
              .optional(),
          })
          .strict(),
      ])
      .describe(
        'What each replica serves. `generated`: a page with the replica’s name. `inline`: the pages in this input. `git`: a folder of a repository. Default: `generated`.',
      )
      .optional(),
    gitLfs: z
      .boolean()
      .describe(
        'Whether `render` writes a clone script that supports Git LFS, and pulls Git’s image only if it is absent. Setting it for a deployed app replaces its pods. Required to render pages from Git. `apply` always does both for a new app.',
      )
      .optional(),
    overwritePages: z
      .boolean()
      .describe(
        'Consent to lose the pages and edits on the volumes of an existing app, or on the kept PVCs of a deleted one. Default: `false`.',
      )
      .optional(),
    volume: z
      .discriminatedUnion('type', [fields.emptyDir, claimField])
      .describe(
        'Where the pages are stored. `emptyDir`: lost with the pod. `claim`: on a PVC per replica. Default: a PVC of 1Gi.',
      )
      .optional(),
  })
  .strict();
