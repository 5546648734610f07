import {
  AppRef,
  AppStreamMessage,
  AppView,
} from '@stateful-apps/backstage-plugin-common';
import {
  APP_PATH,
  sentView,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Request, Response } from 'express';
import { AuditEvent, readEvent } from '../auth/audit';
import { RouteTable } from '../auth/RouteTable';
import { sendEventStream, StreamSlots, untilClosed } from '../lib/eventStream';
import { appOf, appWith, CallOptions, readQuery, sendJson } from '../lib/http';
import {
  clusterForecastSchema,
  forecastQuestionSchema,
  listQuerySchema,
  logsQuerySchema,
  logStreamQuerySchema,
  nodesQuerySchema,
  streamQuerySchema,
  timelineQuerySchema,
} from '../lib/schemas';
import { guardAppStream, guardFleetStream, ReadableApps } from './guardStreams';
import { ReadAccess } from './ReadAccess';
import { ListAppsRequest, LogsRequest } from './requests';
import { StatefulAppsService } from './StatefulAppsService';

/** Timestamps of the data and of the response. They are headers so that a 304 has them too. */
const AS_OF_HEADER = 'Stateful-Apps-As-Of';
const SENT_AT_HEADER = 'Stateful-Apps-Sent-At';

/** Enough for a forecast question with 100 ordinals. */
const MAX_QUESTION = '4kb';

/** Enough for 200 acceptances of 600 characters, beside the other fields. */
const MAX_CLUSTER_QUESTION = '256kb';

/** The calls that the actions share with the routes. */
export type AppCalls = ReturnType<typeof addAppRoutes>;

/** The read-only routes for apps. A stream is audited once, when it opens. */
export function addAppRoutes(
  routes: RouteTable,
  options: ConstructorParameters<typeof ReadAccess>[0] & {
    service: StatefulAppsService;
    /** Aborted when the backend stops. */
    shutdown: AbortSignal;
  },
) {
  const { service, store, clock, shutdown } = options;
  const access = new ReadAccess(options);
  const { requireRead } = options.authorizer;
  const slots = new StreamSlots();

  const readsApp = (queryType: string) => ({
    read: appOf,
    audit: ({ ref }: { ref: AppRef }) => event(queryType, ref),
    authorize: requireRead,
  });

  const streams = <Input>(read: (request: Request) => Input) => ({
    read: (request: Request, response: Response) => ({
      ...read(request),
      signal: untilClosed(response, shutdown),
    }),
    send: (
      response: Response,
      open: () => Promise<AsyncIterable<{ revision: number }>>,
      { credentials }: CallOptions,
      { signal }: { signal: AbortSignal },
    ) =>
      slots.hold(credentials, async () =>
        sendEventStream(response, await open(), signal),
      ),
  });

  const listApps = routes.forAllCallers('GET /apps', {
    read: readListRequest,
    audit: ({ entityRef }) =>
      event('list', undefined, entityRef ? { entityRef } : {}),
    authorize: 'in-serve',
    serve: (request, call) =>
      access.listWithScope(request, call, ({ readable, mayKnow, couldRead }) =>
        service.listApps({ ...request, readable, mayKnow, couldRead }, call),
      ),
  });

  const getClusterForecast = routes.forAllCallers('POST /forecast', {
    maxBody: MAX_CLUSTER_QUESTION,
    read: request => readQuery(clusterForecastSchema, request.body),
    audit: ({ cluster, type }) =>
      event('cluster-forecast', undefined, { cluster, type }),
    authorize: access.scope,
    serve: (request, call, { readable, mayKnow }) =>
      service.getClusterForecast({ ...request, readable, mayKnow }, call),
  });

  routes.forAllCallers('GET /nodes', {
    read: request => readQuery(nodesQuerySchema, request.query),
    audit: ({ cluster }) => event('nodes', undefined, { cluster }),
    authorize: access.scope,
    serve: ({ cluster }, _, { readable, mayKnow }) =>
      service.listNodes({ cluster, readable, mayKnow }),
  });

  routes.forAllCallers('GET /entities', {
    read: () => ({}),
    audit: () => event('entities'),
    authorize: access.scope,
    serve: async (_, __, scope) => ({
      ...(await service.listEntities(scope)),
      ...(!scope.whole && { complete: false, incompleteClusters: undefined }),
    }),
  });

  routes.forAllCallers('GET /events', {
    ...streams(request => readQuery(streamQuerySchema, request.query)),
    audit: () => event('stream-list'),
    authorize: access.scope,
    serve: async (request, call, scope) => {
      const apps = new ReadableApps(store, scope);
      const messages = await service.watchFleet(
        {
          ...request,
          readable: record => apps.mayRead(record),
          mayKnow: cluster => apps.mayKnow(cluster),
        },
        call,
      );
      return guardFleetStream(messages, {
        clock,
        expiresAt: call.credentials.expiresAt,
        recheck: async () => apps.replace(await access.scope(request, call)),
      });
    },
  });

  const getApp = routes.forAllCallers(`GET ${APP_PATH}`, {
    ...readsApp('by-name'),
    serve: async ({ ref }, call) =>
      access.present(await service.getApp(ref, call), call),
    send: async (response, run) => sendView(response, await run()),
  });

  routes.forAllCallers(`GET ${APP_PATH}/events`, {
    ...readsApp('stream-by-name'),
    ...streams(request => appWith(request, 'query', streamQuerySchema)),
    serve: async (request, call) => {
      const messages = await service.watchApp(request, call);
      const guarded = guardAppStream(access.presentAll(messages, call), {
        clock,
        expiresAt: call.credentials.expiresAt,
        recheck: () => requireRead(request, call),
      });
      return sentMessages(guarded);
    },
  });

  routes.forAllCallers(`GET ${APP_PATH}/history`, {
    ...readsApp('history'),
    serve: ({ ref }) => service.getHistory(ref),
  });

  const getTimeline = routes.forAllCallers(`GET ${APP_PATH}/timeline`, {
    read: request => appWith(request, 'query', timelineQuerySchema),
    audit: ({ ref }) => event('timeline', ref),
    authorize: access.requireTimeline,
    serve: async (request, call) =>
      access.presentTimeline(await service.getTimeline(request), request, call),
  });

  const getAdvice = routes.forAllCallers(`GET ${APP_PATH}/advice`, {
    ...readsApp('advice'),
    serve: ({ ref }) => service.getAdvice(ref),
  });

  routes.forAllCallers(`GET ${APP_PATH}/server-views`, {
    ...readsApp('server-views'),
    serve: ({ ref }) => service.getServerViews(ref),
  });

  routes.forAllCallers(`POST ${APP_PATH}/forecast`, {
    maxBody: MAX_QUESTION,
    read: request => ({
      ...appOf(request),
      question: readQuery(forecastQuestionSchema, request.body),
    }),
    audit: ({ ref, question }) => event('forecast', ref, { question }),
    authorize: requireRead,
    serve: request => service.getForecast(request),
  });

  routes.forAllCallers(`GET ${APP_PATH}/drain-order`, {
    ...readsApp('drain-order'),
    serve: ({ ref }) => service.getDrainOrder(ref),
  });

  routes.forAllCallers(`GET ${APP_PATH}/logs`, {
    read: request => appWith(request, 'query', logsQuerySchema),
    audit: request => logsEvent('logs', request),
    authorize: access.requireLogs,
    serve: (request, call) => service.getLogs(request, call),
    // Reading logs opens the same connections as a log stream.
    send: async (response, run, { credentials }) =>
      sendJson(response, await slots.hold(credentials, run)),
  });

  routes.forAllCallers(`GET ${APP_PATH}/logs/events`, {
    ...streams(request => appWith(request, 'query', logStreamQuerySchema)),
    audit: request => logsEvent('stream-logs', request),
    authorize: access.requireLogs,
    serve: async (request, call) =>
      guardAppStream(await service.watchLogs(request, call), {
        clock,
        expiresAt: call.credentials.expiresAt,
        recheck: () => access.requireLogs(request, call),
      }),
  });

  return { listApps, getApp, getAdvice, getTimeline, getClusterForecast };
}

function event(...read: Parameters<typeof readEvent>): AuditEvent {
  return { ...readEvent(...read), omitsInitiator: true };
}

function logsEvent(queryType: string, { ref, previous }: LogsRequest) {
  return event(queryType, ref, { previous }, 'medium');
}

/** A repeatable parameter has a singular name. */
function readListRequest(request: Request): ListAppsRequest {
  const {
    cluster: clusters,
    namespace: namespaces,
    kind: kinds,
    state: states,
    owner: owners,
    node: nodes,
    recommendation: recommendations,
    ...others
  } = readQuery(listQuerySchema, request.query);
  const lists = { clusters, namespaces, kinds, states, owners, nodes };
  return { ...others, ...lists, recommendations };
}

function sendView(response: Response, view: AppView): void {
  // The catalog can change an app's entities without a new revision.
  const parts = [view.revision, ...view.entityRefs].map(encodeURIComponent);
  const etag = `W/"${parts.join('+')}"`;
  const cache = 'private, no-cache';
  response.set({
    ETag: etag,
    'Cache-Control': cache,
    Vary: 'Authorization',
    'Access-Control-Expose-Headers': `ETag, ${AS_OF_HEADER}, ${SENT_AT_HEADER}`,
    [AS_OF_HEADER]: view.asOf,
    ...(view.sentAt && { [SENT_AT_HEADER]: view.sentAt }),
  });
  if (matchesEtag(response.req, etag)) response.status(304).end();
  else sendJson(response, sentView(view), { cache });
}

/**
 * Replaces `request.fresh`, which is false with `Cache-Control: no-cache`.
 * Browsers add that header when a script sets `If-None-Match`.
 */
function matchesEtag(request: Request, etag: string): boolean {
  const tags = request.get('If-None-Match')?.split(',') ?? [];
  return tags.some(tag => tag.trim() === etag);
}

/** Shortens the views in a stream like those in a response. */
async function* sentMessages(messages: AsyncIterable<AppStreamMessage>) {
  for await (const message of messages) {
    yield message.type === 'view'
      ? { ...message, view: sentView(message.view) }
      : message;
  }
}
