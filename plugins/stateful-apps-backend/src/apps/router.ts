import { HttpAuthService } from '@backstage/backend-plugin-api';
import { AppStreamMessage } from '@stateful-apps/backstage-plugin-common';
import {
  ApiResponse,
  ApiRouteOf,
  APP_PATH,
  sentView,
} from '@stateful-apps/backstage-plugin-common/internal';
import express, { Request } from 'express';
import Router from 'express-promise-router';
import { z } from 'zod';
import { addRoute, jsonRoutes, sendJson } from '../lib/apiRoutes';
import { sendEventStream, StreamSlots, untilClosed } from '../lib/eventStream';
import { appRefFromPath, CallOptions, readQuery } from '../lib/http';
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
import { StatefulAppsService } from './StatefulAppsService';

/** Timestamps of the data and of the response. They are headers so that a 304 has them too. */
const AS_OF_HEADER = 'Stateful-Apps-As-Of';
const SENT_AT_HEADER = 'Stateful-Apps-Sent-At';

/** Enough for a forecast question with 100 ordinals. */
const MAX_QUESTION = '4kb';

/** Enough for 200 acceptances of 600 characters, beside the other fields. */
const MAX_CLUSTER_QUESTION = '256kb';

/** The read-only routes for apps. */
export function createRouter(options: {
  httpAuth: HttpAuthService;
  service: StatefulAppsService;
  /** Aborted when the backend stops. */
  shutdown: AbortSignal;
}): express.Router {
  const { httpAuth, service, shutdown } = options;
  const slots = new StreamSlots();
  const router = Router();

  async function callOptions(request: Request): Promise<CallOptions> {
    const credentials = await httpAuth.credentials(request, {
      allow: ['user', 'service'],
    });
    return { credentials, request };
  }

  const json = jsonRoutes(router, callOptions);

  function stream<R extends ApiRouteOf<'text/event-stream'>, Query>(
    route: R,
    schema: z.ZodType<Query>,
    open: (
      request: Request,
      query: Query & { signal: AbortSignal },
      caller: CallOptions,
    ) => Promise<AsyncIterable<ApiResponse<R> & { revision: number }>>,
  ): void {
    addRoute(router, route, async (request, response) => {
      const caller = await callOptions(request);
      const query = readQuery(schema, request.query);
      const signal = untilClosed(response, shutdown);
      const release = slots.take(caller.credentials);
      try {
        const messages = await open(request, { ...query, signal }, caller);
        await sendEventStream(response, messages, signal);
      } finally {
        release();
      }
    });
  }

  json('GET /apps', (request, caller) => {
    const query = readQuery(listQuerySchema, request.query);
    return service.listApps(
      {
        clusters: query.cluster,
        namespaces: query.namespace,
        kinds: query.kind,
        states: query.state,
        owners: query.owner,
        mine: query.mine,
        nodes: query.node,
        search: query.search,
        entityRef: query.entityRef,
        dataAtRisk: query.dataAtRisk,
        protection: query.protection,
        singleCopy: query.singleCopy,
        unknownCopies: query.unknownCopies,
        noRecentBackup: query.noRecentBackup,
        recommendations: query.recommendation,
        details: query.details,
        sort: query.sort,
        order: query.order,
        limit: query.limit,
        cursor: query.cursor,
      },
      caller,
    );
  });

  json(
    'POST /forecast',
    (request, caller) =>
      service.getClusterForecast(
        readQuery(clusterForecastSchema, request.body),
        caller,
      ),
    { maxBody: MAX_CLUSTER_QUESTION },
  );

  json('GET /nodes', (request, caller) =>
    service.listNodes(readQuery(nodesQuerySchema, request.query), caller),
  );

  json('GET /entities', (_, caller) => service.listEntities({}, caller));

  stream('GET /events', streamQuerySchema, (_, query, caller) =>
    service.watchFleet(query, caller),
  );

  addRoute(router, `GET ${APP_PATH}`, async (request, response) => {
    const caller = await callOptions(request);
    const view = await service.getApp(appRefFromPath(request), caller);
    // The catalog can change an app's entities without a new revision.
    const parts = [view.revision, ...view.entityRefs].map(encodeURIComponent);
    const etag = `W/"${parts.join('+')}"`;
    response.set({
      ETag: etag,
      'Cache-Control': 'private, no-cache',
      Vary: 'Authorization',
      'Access-Control-Expose-Headers': `ETag, ${AS_OF_HEADER}, ${SENT_AT_HEADER}`,
      [AS_OF_HEADER]: view.asOf,
      ...(view.sentAt && { [SENT_AT_HEADER]: view.sentAt }),
    });
    if (matchesEtag(request, etag)) response.status(304).end();
    else sendJson(response, sentView(view));
  });

  stream(
    `GET ${APP_PATH}/events`,
    streamQuerySchema,
    async (request, query, caller) => {
      const ref = appRefFromPath(request);
      return sentMessages(await service.watchApp({ ref, ...query }, caller));
    },
  );

  json(`GET ${APP_PATH}/history`, (request, caller) =>
    service.getHistory(appRefFromPath(request), caller),
  );

  json(`GET ${APP_PATH}/timeline`, (request, caller) => {
    const page = readQuery(timelineQuerySchema, request.query);
    const ref = appRefFromPath(request);
    return service.getTimeline({ ref, ...page }, caller);
  });

  json(`GET ${APP_PATH}/advice`, (request, caller) =>
    service.getAdvice(appRefFromPath(request), caller),
  );

  json(`GET ${APP_PATH}/server-views`, (request, caller) =>
    service.getServerViews(appRefFromPath(request), caller),
  );

  json(
    `POST ${APP_PATH}/forecast`,
    (request, caller) => {
      const ref = appRefFromPath(request);
      const question = readQuery(forecastQuestionSchema, request.body);
      return service.getForecast({ ref, question }, caller);
    },
    { maxBody: MAX_QUESTION },
  );

  json(`GET ${APP_PATH}/drain-order`, (request, caller) =>
    service.getDrainOrder(appRefFromPath(request), caller),
  );

  json(`GET ${APP_PATH}/logs`, async (request, caller) => {
    const query = readQuery(logsQuerySchema, request.query);
    // Reading logs opens the same connections as a log stream.
    const release = slots.take(caller.credentials);
    try {
      const ref = appRefFromPath(request);
      return await service.getLogs({ ref, ...query }, caller);
    } finally {
      release();
    }
  });

  stream(
    `GET ${APP_PATH}/logs/events`,
    logStreamQuerySchema,
    (request, query, caller) =>
      service.watchLogs({ ref: appRefFromPath(request), ...query }, caller),
  );

  return router;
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
