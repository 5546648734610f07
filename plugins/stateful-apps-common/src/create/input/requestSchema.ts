import { z } from 'zod/v3';
import { AppRef, CreateAppRequest } from '../../model';
import { expectedOwnerField } from './createFields';
import { fields } from './fields';
import { findOptionProblems } from './findOptionProblems';

const podSecurity = z.enum(['restricted', 'arbitrary-uid']).optional();

const consulOptions = z
  .object({
    kind: z.literal('consul'),
    preset: z.enum(['course', 'recommended']),
    servers: fields.servers,
    image: fields.image,
    persistence: z.discriminatedUnion('type', [
      fields.none,
      fields.emptyDir,
      fields.claim,
    ]),
    antiAffinity: z
      .object({
        type: z.enum(['required', 'preferred', 'off']),
        topologyKey: fields.topologyKey,
      })
      .strict(),
    leave: z
      .object({
        enabled: z.boolean(),
        gracePeriodSeconds: fields.gracePeriodSeconds,
      })
      .strict(),
    gossipEncryption: z.boolean(),
    tls: z.boolean(),
    acls: z.boolean(),
    resources: fields.resources,
    readinessProbe: z.boolean(),
    podManagementPolicy: z.enum(['OrderedReady', 'Parallel']),
    publishNotReadyAddresses: z.boolean(),
    minQuorum: z.number().int().min(0).max(9),
    podSecurity,
    backupSchedule: z.string().optional(),
  })
  .strict();

const nginxOptions = z
  .object({
    kind: z.literal('nginx'),
    replicas: fields.replicas,
    image: fields.image,
    html: z.discriminatedUnion('source', [
      z.object({ source: z.literal('generated') }).strict(),
      z
        .object({ source: z.literal('inline'), pages: z.record(z.string()) })
        .strict(),
      z
        .object({
          source: z.literal('git'),
          repository: fields.repository,
          ref: fields.ref.optional(),
          image: fields.image,
        })
        .strict(),
    ]),
    volume: z.discriminatedUnion('type', [fields.emptyDir, fields.claim]),
    resources: fields.resources,
    podSecurity,
  })
  .strict();

/** Where an app is, and what it is called. @internal */
export const appRefSchema: z.ZodType<AppRef> = z
  .object({
    cluster: fields.cluster,
    namespace: fields.namespace,
    name: fields.name,
  })
  .strict();

/**
 * A request to create an app, with every rule: those of its fields, those
 * between them and those on pages. Whether an image is well-formed is told by
 * the preflight.
 *
 * @public
 */
export const createAppRequestSchema: z.ZodType<CreateAppRequest> = z
  .object({
    ref: appRefSchema,
    entityRef: fields.entityRef.optional(),
    entity: fields.entity.optional(),
    expectedOwner: expectedOwnerField,
    options: z.discriminatedUnion('kind', [consulOptions, nginxOptions]),
  })
  .strict()
  .superRefine((request, context) => {
    for (const { path, message } of findOptionProblems(request.options)) {
      context.addIssue({
        code: 'custom',
        path: ['options', ...path],
        message,
      });
    }
    const component = request.entityRef?.toLowerCase().startsWith('component:');
    if (request.entity && !component) {
      context.addIssue({
        code: 'custom',
        path: ['entity'],
        message:
          'Needs an `entityRef` of a component, which it describes, for example `component:default/web`.',
      });
    }
  });
