import { resolveSafeChildPath } from '@backstage/backend-plugin-api';
import { parseEntityRef } from '@backstage/catalog-model';
import { InputError } from '@backstage/errors';
import { ActionContext } from '@backstage/plugin-scaffolder-node';
import { JsonObject } from '@backstage/types';
import {
  ANNOTATION_EXPECTED_OWNER,
  AppManifests,
  buildApp,
  CreateAppRequest,
  CreateAppResult,
  RenderedFile,
  renderYaml,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  addMetadata,
  appLink,
  clientAddress,
  DefaultImages,
  defaultsFor,
  describeAddress,
  formatAppName,
  enableGitLfs,
  entityPaths,
  ObjectMetadata,
  protectClaims,
  pullGitIfAbsent,
  recordDefaults,
  setOf,
  withDefaultImages,
  withDefaults,
} from '@stateful-apps/backstage-plugin-common/internal';
import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { z } from 'zod/v3';
import { explainError, isTransient } from './errors';
import { changedField } from './input';
import { countChanges, logChanges, logPreflight, objectName } from './log';
import { runOnce } from './runOnce';

/** The parts of an action's context that creating an app uses. */
type CreateContext = Pick<
  ActionContext<JsonObject>,
  | 'checkpoint'
  | 'getInitiatorCredentials'
  | 'isDryRun'
  | 'logger'
  | 'signal'
  | 'workspacePath'
>;

/** The output of both create actions. */
export const createOutput = z.object({
  changed: changedField.optional(),
  created: z
    .boolean()
    .optional()
    .describe('In a dry run, whether the StatefulSet would be new'),
  cluster: z.string().describe('Cluster of the app'),
  namespace: z.string().describe('Namespace of the app'),
  name: z.string().describe("Name of the app's StatefulSet"),
  appId: z
    .string()
    .describe(
      'cluster/namespace/name, which is also the value of the annotation stateful-apps.io/statefulset',
    ),
  entityRef: z
    .string()
    .optional()
    .describe('The catalog entity that the StatefulSet is linked to'),
  entityPath: z
    .string()
    .optional()
    .describe('Page of the entity, for example /catalog/default/component/web'),
  tabPath: z
    .string()
    .optional()
    .describe(
      "The entity's Stateful tab, for example /catalog/default/component/web/stateful",
    ),
  appPath: z
    .string()
    .optional()
    .describe("The entity's Stateful tab with this app selected"),
  address: z.string().describe('URL of the app inside the cluster'),
  portForward: z
    .string()
    .describe('The kubectl command that forwards a local port to the app'),
  changes: z
    .number()
    .describe(
      'How many objects were created or changed; 0 if all were up to date, and with mode: render',
    ),
  folder: z
    .string()
    .optional()
    .describe(
      'With mode: render, cluster/namespace/name as a path that is also a valid branch name',
    ),
  files: z
    .array(z.string())
    .describe('Files written to the workspace; empty with mode: apply'),
});

/** @see createOutput */
type CreateOutput = z.infer<typeof createOutput>;

/**
 * Creates the app on behalf of the task's user, and logs the result.
 *
 * @returns how many objects were created or changed, or would be in a dry run,
 * and whether the app has TLS and ACLs.
 * @throws Error that states what exists and how to continue.
 */
async function applyApp(
  ctx: CreateContext & { output(name: 'created', value: boolean): void },
  request: CreateAppRequest,
  apps: StatefulAppsService,
): Promise<Pick<CreateAppResult, 'security'> & { changes: number }> {
  const app = formatAppName(request.ref);
  const dryRun = ctx.isDryRun === true;
  const credentials = await ctx.getInitiatorCredentials();
  // The checkpoint stores only a count of the changes, because diffs are long.
  return runOnce(ctx, `apply.${stringifyAppRef(request.ref)}`, async () => {
    ctx.signal?.throwIfAborted();
    // Without the signal: a user who may cancel the task must not leave the app half changed.
    const answer = await apps
      .createApp(request, { credentials, dryRun })
      .catch(cause => {
        throw new Error(
          `${failurePrefix(app, dryRun, cause)}: ${explainError(cause)}`,
          { cause },
        );
      });
    logResult(ctx, app, answer);
    if (dryRun)
      ctx.output(
        'created',
        answer.changes.some(
          it => it.object.kind === 'StatefulSet' && it.change === 'created',
        ),
      );
    const { security } = answer;
    return {
      changes: countChanges(answer.changes),
      ...(security && { security }),
    };
  });
}

function failurePrefix(app: string, dryRun: boolean, error: unknown): string {
  // The backend validates and authorizes a request before it writes.
  if (!dryRun && !isTransient(error))
    return `${app} was refused. Nothing was written. Cause`;
  return dryRun
    ? `The dry run of ${app} failed`
    : `The creation of ${app} was not confirmed. Run the task again, which keeps existing objects, or remove the app with stateful-apps:delete. Cause`;
}

/** @throws Error if the preflight refused the app or a write failed. */
function logResult(
  { logger }: CreateContext,
  app: string,
  { preflight, changes, notes, outcome, failure, dryRun }: CreateAppResult,
): void {
  logPreflight(preflight, logger);
  if (outcome === 'refused') {
    const refusals = preflight.findings
      .filter(({ level }) => level === 'refusal')
      .map(({ sentence, next, page }) =>
        [sentence, next, page].filter(Boolean).join(' '),
      );
    throw new Error(
      `The preflight refused ${app}. Nothing was written. ${refusals.join(' ')}`,
    );
  }
  logger.info(dryRun ? 'Planned changes:' : 'Applied changes:');
  // The diff of a new object is its whole manifest, which only a dry run is meant to show.
  logChanges(
    changes.map(it =>
      it.change === 'created' && !dryRun ? { ...it, diff: [] } : it,
    ),
    logger,
  );
  for (const note of notes) logger.info(note);
  if (failure) {
    throw new Error(
      `${app} ${dryRun ? 'would be' : 'is'} incomplete: ${objectName(failure.object)}: ${failure.message} ${failure.next}`,
    );
  }
  const count = countChanges(changes);
  if (count === 0) logger.info(`${app} is up to date: nothing to change.`);
  else {
    logger.info(
      `${app}: ${count} of ${changes.length} objects ${dryRun ? 'would be written (dry run)' : 'written'}.`,
    );
  }
}

/**
 * Writes the files of an app into the workspace and touches no cluster.
 *
 * @param targetPath - folder of the workspace.
 * @returns the paths of the files within the workspace.
 * @throws NotAllowedError if a path leads out of the workspace.
 */
async function renderApp(
  { logger, workspacePath }: CreateContext,
  files: RenderedFile[],
  targetPath: string,
): Promise<string[]> {
  const paths: string[] = [];
  for (const { path, content } of files) {
    const relative = join(targetPath, path);
    const absolute = resolveSafeChildPath(workspacePath, relative);
    await mkdir(dirname(absolute), { recursive: true });
    const before = await readFile(absolute, 'utf8').catch(() => undefined);
    if (before !== undefined && before !== content)
      logger.warn(
        `${relative} exists and is replaced. If it is another app's, give each app its own targetPath.`,
      );
    await writeFile(absolute, content);
    paths.push(relative);
  }
  for (const path of paths) logger.info(`  written   ${path}`);
  logger.info(
    'Nothing was written to a cluster. Publish the files, or apply them with kubectl.',
  );
  return paths;
}

interface StepOptions {
  /** From `parseConsulInput` or `parseNginxInput`. */
  request: CreateAppRequest;
  mode?: 'apply' | 'render';
  targetPath?: string;
  useDefaults?: boolean;
  gitLfs?: boolean;
  protectClaims?: boolean;
  defaults?: unknown;
  defaultImages?: DefaultImages;
  defaultMetadata?: ObjectMetadata;
  apps: StatefulAppsService;
}

/**
 * A render cannot see the deployed app. Either value of these inputs would
 * deprive a new app, or change an existing app's pods or immutable PVC templates.
 *
 * @throws InputError that says what a new and an existing app need.
 */
function requireRenderChoices(options: StepOptions): void {
  const { request, defaults, defaultMetadata, useDefaults, gitLfs } = options;
  const hasDefaults = [
    defaults,
    defaultMetadata?.labels,
    defaultMetadata?.annotations,
  ].some(it => Object.keys(it ?? {}).length > 0);
  const clones =
    request.options.kind === 'nginx' && request.options.html.source === 'git';
  const { type } =
    request.options.kind === 'consul'
      ? request.options.persistence
      : request.options.volume;
  const missing = [
    ...(hasDefaults && useDefaults === undefined ? ['useDefaults'] : []),
    ...(clones && gitLfs === undefined ? ['gitLfs'] : []),
    ...(type === 'claim' && options.protectClaims === undefined
      ? ['protectClaims']
      : []),
  ];
  if (missing.length === 0) return;
  throw new InputError(
    `${missing.join(', ')}: required with \`mode: render\`, which cannot see whether the app exists. Set \`true\` for a new app, and \`false\` for an app that was rendered without it.`,
  );
}

function buildRendered(options: StepOptions): AppManifests {
  requireRenderChoices(options);
  const { request, useDefaults } = options;
  const defaults = useDefaults
    ? defaultsFor(request.options, options.defaults)
    : {};
  const manifests = recordDefaults(
    buildApp(
      withDefaultImages(withDefaults(request, defaults), options.defaultImages),
    ),
    defaults,
  );
  const set = setOf(manifests);
  // Without the record of settings that `apply` adds, which would change with each render.
  if (options.protectClaims) protectClaims(manifests);
  if (useDefaults) addMetadata(manifests, options.defaultMetadata);
  if (useDefaults || options.gitLfs) pullGitIfAbsent(set);
  if (options.gitLfs) enableGitLfs(set);
  // The entity may be registered long after the deployment, and would then give no ownership.
  const owner = request.expectedOwner?.toLowerCase();
  if (owner)
    set.metadata.annotations = {
      ...set.metadata.annotations,
      [ANNOTATION_EXPECTED_OWNER]: owner,
    };
  return manifests;
}

/**
 * The shared body of the create actions: applies the app or renders its files,
 * and sets the outputs.
 *
 * @returns whether the app has TLS and ACLs. An existing app keeps what the request omits.
 */
export async function createStep(
  ctx: Omit<ActionContext<JsonObject, CreateOutput>, 'input'>,
  options: StepOptions,
): Promise<{ security: { tls: boolean; acls: boolean } }> {
  const { request, mode = 'apply', targetPath = '.', apps } = options;
  const { ref, entityRef } = request;
  const { tls = false, acls = false } =
    request.options.kind === 'consul' ? request.options : {};
  let security = { tls, acls };
  let changes = 0;
  let files: string[] = [];
  if (mode === 'render') {
    const manifests = buildRendered(options);
    ctx.logger.info(`Rendering ${formatAppName(ref)}:`);
    files = await renderApp(ctx, renderYaml(manifests), targetPath);
    ctx.output(
      'folder',
      `${ref.cluster.replace(/[^\w-]+/g, '-')}/${ref.namespace}/${ref.name}`,
    );
  } else {
    const retry = request.ifExists === 'refuse' && { taskId: ctx.task.id };
    const applied = await applyApp(ctx, { ...request, ...retry }, apps);
    changes = applied.changes;
    security = applied.security ?? security;
  }
  ctx.output('cluster', ref.cluster);
  ctx.output('namespace', ref.namespace);
  ctx.output('name', ref.name);
  ctx.output('appId', stringifyAppRef(ref));
  const { url, command } = describeAddress(
    ref,
    clientAddress(ref.name, { ...request.options, ...security }),
  );
  ctx.output('address', url);
  ctx.output('portForward', command);
  ctx.output('changed', changes + files.length > 0);
  ctx.output('changes', changes);
  ctx.output('files', files);
  if (entityRef) {
    const { entityPath, tabPath } = entityPaths(
      parseEntityRef(entityRef, { defaultKind: 'component' }),
    );
    ctx.output('entityRef', entityRef);
    ctx.output('entityPath', entityPath);
    ctx.output('tabPath', tabPath);
    ctx.output('appPath', appLink(ref, tabPath));
    if (mode === 'apply' && !ctx.isDryRun) {
      ctx.logger.info(`Stateful tab: ${appLink(ref, tabPath)}`);
    }
  }
  return { security };
}
