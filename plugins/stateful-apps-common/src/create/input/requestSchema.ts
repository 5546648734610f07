import { z } from 'zod/v3';
import { parseBackupSchedule } from '../../backups/schedule';
import { parseQuantity } from '../../kubernetes/parseQuantity';
import { LEAVE_SECONDS } from '../../members/consul/durations';
import {
  AppRef,
  ConsulOptions,
  CreateAppRequest,
  ResourceOptions,
} from '../../model';
import { agentFields, podFields } from '../companyFields';
import { COURSE_GRACE_SECONDS } from '../consul/layout';
import { gossipSecret } from '../consul/secrets';
import { checkPages } from './checkPages';
import { expectedOwnerField, fields, MAX_REPLICAS } from './fields';
import { isGiven } from './givenInputs';

interface OptionProblem {
  path: string[];
  message: string;
}

function leaveProblems(options: ConsulOptions): OptionProblem[] {
  const { enabled, gracePeriodSeconds } = options.leave;
  if (!enabled || gracePeriodSeconds > LEAVE_SECONDS) return [];
  const least = LEAVE_SECONDS + 1;
  const isCourse = options.preset === 'course';
  if (isCourse && gracePeriodSeconds === COURSE_GRACE_SECONDS) return [];
  const orCourse = isCourse
    ? `, or the preset’s default of ${COURSE_GRACE_SECONDS}, which may be too short`
    : '';
  return [
    {
      path: ['leave', 'gracePeriodSeconds'],
      message: `Must be ${least} or more${orCourse}: \`consul leave\` takes up to ${LEAVE_SECONDS} seconds, and a server that is killed earlier has not left the cluster.`,
    },
  ];
}

function quorumProblems(options: ConsulOptions): OptionProblem[] {
  if (options.minQuorum <= options.servers) return [];
  return [
    {
      path: ['minQuorum'],
      message: `Must be at most the number of servers, ${options.servers}.`,
    },
  ];
}

function scheduleProblems({ backupSchedule }: ConsulOptions): OptionProblem[] {
  if (backupSchedule === undefined) return [];
  const schedule = parseBackupSchedule(backupSchedule);
  if (schedule.type !== 'invalid') return [];
  return [{ path: ['backupSchedule'], message: schedule.error }];
}

/** Any other name could belong to another of the app's Secrets. */
function gossipProblems(app: string, options: ConsulOptions): OptionProblem[] {
  const usual = gossipSecret(app);
  if (gossipSecret(app, options).startsWith(usual)) return [];
  return [
    {
      path: ['gossipSecret'],
      message: `Must begin with ${usual}, for example ${usual}-2.`,
    },
  ];
}

function resourceProblems(resources: ResourceOptions): OptionProblem[] {
  const problems: OptionProblem[] = [];
  for (const name of ['cpu', 'memory'] as const) {
    const request = resources.requests?.[name];
    const limit = resources.limits?.[name];
    if (request === undefined || limit === undefined) continue;
    if (parseQuantity(request)! > parseQuantity(limit)!) {
      problems.push({
        path: ['resources', 'requests', name],
        message: `${request} exceeds the limit of ${limit}.`,
      });
    }
  }
  return problems;
}

/** Finds conflicts between options that are each valid alone. */
export function findOptionProblems({
  ref,
  options,
}: CreateAppRequest): OptionProblem[] {
  const problems = resourceProblems(options.resources);
  if (options.kind === 'consul') {
    return [
      ...problems,
      ...leaveProblems(options),
      ...quorumProblems(options),
      ...scheduleProblems(options),
      ...gossipProblems(ref.name, options),
    ];
  }
  if (options.html.source !== 'inline') return problems;
  const pages = checkPages(options.html.pages, options.replicas);
  return [
    ...problems,
    ...pages.map(({ ordinal, sentence }) => ({
      path: ['html', 'pages', ...(ordinal === undefined ? [] : [ordinal])],
      message: sentence,
    })),
  ];
}

/** An existing app may be larger than the default, so the preflight checks an omitted size. */
function atAnySize(request: CreateAppRequest): CreateAppRequest {
  const options = { ...request.options };
  if (options.kind === 'consul') {
    if (!isGiven(request, 'servers'))
      options.servers = Math.max(options.servers, options.minQuorum);
  } else if (
    options.html.source === 'inline' &&
    !isGiven(request, 'replicas')
  ) {
    const ordinals = Object.keys(options.html.pages).map(Number);
    const needed = ordinals.filter(it => it < MAX_REPLICAS).map(it => it + 1);
    options.replicas = needed.reduce(
      (a, b) => Math.max(a, b),
      options.replicas,
    );
  }
  return { ...request, options };
}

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
    imagePullSecrets: fields.imagePullSecrets.optional(),
    gossipSecret: fields.gossipSecret.optional(),
    ...podFields,
    ...agentFields,
  })
  .strict();

const nginxOptions = z
  .object({
    kind: z.literal('nginx'),
    replicas: fields.replicas,
    ...podFields,
    imagePullSecrets: fields.imagePullSecrets.optional(),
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

/** The cluster, namespace and name of an app. */
export const appRefSchema: z.ZodType<AppRef> = z
  .object({
    cluster: fields.cluster,
    namespace: fields.namespace,
    name: fields.name,
  })
  .strict();

/**
 * A request to create an app, including rules between fields and rules for
 * pages. The preflight validates image references.
 */
export const createAppRequestSchema: z.ZodType<CreateAppRequest> = z
  .object({
    ref: appRefSchema,
    entityRef: fields.entityRef.optional(),
    entity: fields.entity.optional(),
    expectedOwner: expectedOwnerField,
    ifExists: fields.ifExists.optional(),
    taskId: z.string().min(1).max(128).optional(),
    defaultedImages: z
      .array(z.enum(['app', 'git']))
      .max(2)
      .optional(),
    given: z.array(z.string().max(64)).max(64).optional(),
    overwritePages: z.boolean().optional(),
    options: z.discriminatedUnion('kind', [consulOptions, nginxOptions]),
  })
  .strict()
  .superRefine((request, context) => {
    for (const { path, message } of findOptionProblems(atAnySize(request))) {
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
          'Requires the `entityRef` of the component that it describes, for example `component:default/web`.',
      });
    }
  });
