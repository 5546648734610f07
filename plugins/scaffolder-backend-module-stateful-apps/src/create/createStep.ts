import { parseEntityRef } from '@backstage/catalog-model';
import { ActionContext } from '@backstage/plugin-scaffolder-node';
import { JsonObject } from '@backstage/types';
import {
  buildApp,
  CreateAppRequest,
  entityPaths,
  renderYaml,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';
import { applyApp } from '../lib/create';
import { CreateOutput } from './createOutput';
import { renderApp } from './renderApp';

/**
 * One step that creates an app, whatever its kind: writes it to its cluster or
 * renders its files, and gives later steps its outputs.
 *
 * @param request - as `parseConsulInput` or `parseNginxInput` made it.
 */
export async function createStep(
  ctx: Omit<ActionContext<JsonObject, CreateOutput>, 'input'>,
  options: {
    request: CreateAppRequest;
    mode?: 'apply' | 'render';
    targetPath?: string;
    apps: StatefulAppsService;
  },
): Promise<void> {
  const { request, mode = 'apply', targetPath = '.', apps } = options;
  const { ref, entityRef } = request;
  const appId = stringifyAppRef(ref);
  let changes = 0;
  let files: string[] = [];
  if (mode === 'render') {
    ctx.logger.info(`Rendering ${appId}:`);
    files = await renderApp(ctx, renderYaml(buildApp(request)), targetPath);
  } else {
    changes = await applyApp(ctx, request, apps);
  }
  ctx.output('cluster', ref.cluster);
  ctx.output('namespace', ref.namespace);
  ctx.output('name', ref.name);
  ctx.output('appId', appId);
  ctx.output('changes', changes);
  ctx.output('files', files);
  if (entityRef) {
    const { entityPath, tabPath } = entityPaths(
      parseEntityRef(entityRef, { defaultKind: 'component' }),
    );
    ctx.output('entityRef', entityRef);
    ctx.output('entityPath', entityPath);
    ctx.output('tabPath', tabPath);
    if (mode === 'apply' && !ctx.isDryRun) {
      ctx.logger.info(`Its tab: ${tabPath}`);
    }
  }
}
