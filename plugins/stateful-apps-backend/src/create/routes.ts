import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  APP_PATH,
  parseCreateAppRequest,
} from '@stateful-apps/backstage-plugin-common/internal';
import { readAppSubject } from '@stateful-apps/engine/create';
import { Request } from 'express';
import { auditEvent, readEvent } from '../auth/audit';
import { RouteTable } from '../auth/RouteTable';
import { FeatureContext } from '../core/FeatureContext';
import { appOf, appWith, readQuery } from '../lib/http';
import { deletionSchema, writeQuerySchema } from '../lib/schemas';
import { AppCreationService } from './AppCreationService';
import {
  creationEvent,
  deletionEvent,
  outcomeOf,
  outcomeOfCreation,
} from './audit';
import { CreateAdmission } from './CreateAdmission';
import { CreationAccess } from './CreationAccess';
import { findLeftoverOwnership } from './findObjects';
import { recordAction } from './recordAction';
import { UnparsedAppRequest } from './requests';
import { CreateSettings } from './settings';

/** A request can contain HTML pages, and a ConfigMap holds at most 1 MiB. */
const MAX_BODY = '1mb';

/** The routes that create and delete apps. They refuse services, which bypass the permission policy. */
export function addCreationRoutes(
  routes: RouteTable,
  options: FeatureContext & {
    settings: CreateSettings;
    creator: AppCreationService;
  },
): void {
  const { creator, settings } = options;
  const access = new CreationAccess({
    ...options,
    admission: new CreateAdmission(options),
    ownershipOfLeft: ref => findLeftoverOwnership(options.createGateway, ref),
  });

  routes.forUsers('GET /create/options', {
    read: () => ({}),
    audit: () =>
      auditEvent('app-create', 'low', undefined, { actionType: 'options' }),
    authorize: access.namespaces,
    serve: async (_, call, scope) => {
      const { off, defaultImages } = settings;
      if (!scope) return { clusters: [], message: off, defaultImages };
      const view = await creator.createOptions(scope, call);
      const isDenied = view.clusters.length === 0 && !view.message;
      const message = isDenied ? scope.refusal : view.message;
      return { ...view, message, defaultImages };
    },
  });

  routes.forUsers('POST /create/preflight', {
    maxBody: MAX_BODY,
    read: readAppRequest,
    audit: request => creationEvent('preflight', request),
    authorize: access.requireCreate,
    serve: (request, call, limits) =>
      creator.preflight({ ...request, ...limits }, call),
    outcome: ({ allowed }) => ({ meta: { allowed } }),
  });

  routes.forUsers('POST /create', {
    maxBody: MAX_BODY,
    read: request => ({
      ...readQuery(writeQuerySchema, request.query),
      ...readAppRequest(request),
    }),
    audit: request =>
      creationEvent(request.dryRun ? 'dry-run' : 'apply', request),
    authorize: access.requireCreate,
    serve: async (request, call, limits) => {
      const result = await creator.create({ ...request, ...limits }, call);
      await recordAction(options, request, { type: 'create', result }, call);
      return result;
    },
    outcome: outcomeOfCreation,
  });

  routes.forUsers(`POST ${APP_PATH}/deletion`, {
    maxBody: MAX_BODY,
    read: request => ({
      ...appWith(request, 'query', writeQuerySchema),
      ...readQuery(deletionSchema, request.body),
    }),
    audit: deletionEvent,
    authorize: access.requireDelete,
    serve: async (request, call) => {
      const result = await creator.delete(request, call);
      await recordAction(options, request, { type: 'delete', result }, call);
      return result;
    },
    outcome: outcomeOf,
  });

  const queriesPod = (queryType: string) => ({
    read: appOf,
    audit: ({ ref }: { ref: AppRef }) =>
      readEvent(queryType, ref, {}, 'medium'),
    authorize: access.requireQuery,
    outcome: ({ pod }: { pod: string }) => ({ meta: { pod } }),
  });

  routes.forUsers(`GET ${APP_PATH}/consul-members`, {
    ...queriesPod('consul-members'),
    serve: ({ ref }, call) => creator.consulMembers(ref, call),
  });

  routes.forUsers(`GET ${APP_PATH}/consul-voters`, {
    ...queriesPod('consul-voters'),
    serve: ({ ref }, call) => creator.consulVoters(ref, call),
  });
}

function readAppRequest({ body }: Request): UnparsedAppRequest {
  return { ...readAppSubject(body), read: () => parseCreateAppRequest(body) };
}
