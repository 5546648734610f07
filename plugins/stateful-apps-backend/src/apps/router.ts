import { HttpAuthService } from '@backstage/backend-plugin-api';
import {
  AppStreamMessage,
  sentView,
} from '@stateful-apps/backstage-plugin-common';
import express, { Request, Response } from 'express';
import Router from 'express-promise-router';
import { z } from 'zod';
import { sendEventStream, StreamSlots, untilClosed } from '../lib/eventStream';
import { appRefFromPath, readQuery } from '../lib/http';
import {
  forecastQuestionSchema,
  listQuerySchema,
  logsQuerySchema,
  logStreamQuerySchema,
  streamQuerySchema,
  timelineQuerySchema,
} from '../lib/schemas';
import { CallOptions, StatefulAppsService } from './StatefulAppsService';

/** Tell the instants of the data and of the answer also where the body is not sent again. */
const AS_OF_HEADER = 'Stateful-Apps-As-Of';
const SENT_AT_HEADER = 'Stateful-Apps-Sent-At';

/** A question names a hundred ordinals at most. */
const MAX_QUESTION = '4kb';

/** The API below `/api/stateful-apps`, as `schema/openapi.yaml` describes it. */
export function createRouter(options: {
  httpAuth: HttpAuthService;
  service: StatefulAppsService;
  /** Aborted when the backend stops. */
  ending: AbortSignal;
}): express.Router {
  const { httpAuth, service, ending } = options;
  const slots = new StreamSlots();
  const router = Router();

  async function callOptions(request: Request): Promise<CallOptions> {
    const credentials = await httpAuth.credentials(request, {
      allow: ['user', 'service'],
    });
    return { credentials, request };
  }

  async function stream<T>(
    request: Request,
    response: Response,
    schema: z.ZodType<T>,
    open: (
      query: T & { signal: AbortSignal },
      caller: CallOptions,
    ) => Promise<AsyncIterable<{ revision: number }>>,
  ): Promise<void> {
    const caller = await callOptions(request);
    const query = readQuery(schema, request.query);
    const signal = untilClosed(response, ending);
    const giveBack = slots.take(caller.credentials);
    try {
      const messages = await open({ ...query, signal }, caller);
      await sendEventStream(response, messages, signal);
    } finally {
      giveBack();
    }
  }

  router.get('/apps', async (request, response) => {
    const caller = await callOptions(request);
    const query = readQuery(listQuerySchema, request.query);
    const list = await service.listApps(
      {
        clusters: query.cluster,
        namespaces: query.namespace,
        kinds: query.kind,
        states: query.state,
        search: query.search,
        entityRef: query.entityRef,
        dataAtRisk: query.dataAtRisk,
        noRecentBackup: query.noRecentBackup,
        sort: query.sort,
        order: query.order,
        limit: query.limit,
        cursor: query.cursor,
      },
      caller,
    );
    sendJson(response.set('Cache-Control', 'no-store'), list);
  });

  router.get('/entities', async (request, response) => {
    const caller = await callOptions(request);
    const entities = await service.listEntities({}, caller);
    sendJson(response.set('Cache-Control', 'no-store'), entities);
  });

  router.get('/events', async (request, response) => {
    await stream(request, response, streamQuerySchema, (query, caller) =>
      service.watchFleet(query, caller),
    );
  });

  router.get('/apps/:cluster/:namespace/:name', async (request, response) => {
    const caller = await callOptions(request);
    const view = await service.getApp(appRefFromPath(request), caller);
    // The catalog, too, has a say in which entities an app has.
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
    if (knows(request, etag)) response.status(304).end();
    else sendJson(response, sentView(view));
  });

  router.get(
    '/apps/:cluster/:namespace/:name/events',
    async (request, response) => {
      await stream(
        request,
        response,
        streamQuerySchema,
        async (query, caller) =>
          sentMessages(
            await service.watchApp(
              { ref: appRefFromPath(request), ...query },
              caller,
            ),
          ),
      );
    },
  );

  router.get(
    '/apps/:cluster/:namespace/:name/history',
    async (request, response) => {
      const caller = await callOptions(request);
      const history = await service.getHistory(appRefFromPath(request), caller);
      sendJson(response.set('Cache-Control', 'no-store'), history);
    },
  );

  router.get(
    '/apps/:cluster/:namespace/:name/timeline',
    async (request, response) => {
      const caller = await callOptions(request);
      const page = readQuery(timelineQuerySchema, request.query);
      const timeline = await service.getTimeline(
        { ref: appRefFromPath(request), ...page },
        caller,
      );
      sendJson(response.set('Cache-Control', 'no-store'), timeline);
    },
  );

  router.get(
    '/apps/:cluster/:namespace/:name/advice',
    async (request, response) => {
      const caller = await callOptions(request);
      const advice = await service.getAdvice(appRefFromPath(request), caller);
      sendJson(response.set('Cache-Control', 'no-store'), advice);
    },
  );

  router.get(
    '/apps/:cluster/:namespace/:name/server-views',
    async (request, response) => {
      const caller = await callOptions(request);
      const views = await service.getServerViews(
        appRefFromPath(request),
        caller,
      );
      sendJson(response.set('Cache-Control', 'no-store'), views);
    },
  );

  router.post(
    '/apps/:cluster/:namespace/:name/forecast',
    express.json({ limit: MAX_QUESTION }),
    async (request, response) => {
      const caller = await callOptions(request);
      const ref = appRefFromPath(request);
      const question = readQuery(forecastQuestionSchema, request.body);
      const forecast = await service.getForecast({ ref, question }, caller);
      sendJson(response.set('Cache-Control', 'no-store'), forecast);
    },
  );

  router.get(
    '/apps/:cluster/:namespace/:name/drain-order',
    async (request, response) => {
      const caller = await callOptions(request);
      const order = await service.getDrainOrder(
        appRefFromPath(request),
        caller,
      );
      sendJson(response.set('Cache-Control', 'no-store'), order);
    },
  );

  router.get(
    '/apps/:cluster/:namespace/:name/logs',
    async (request, response) => {
      const caller = await callOptions(request);
      const query = readQuery(logsQuerySchema, request.query);
      // It opens the same connections as a stream does.
      const giveBack = slots.take(caller.credentials);
      try {
        const logs = await service.getLogs(
          { ref: appRefFromPath(request), ...query },
          caller,
        );
        sendJson(response.set('Cache-Control', 'no-store'), logs);
      } finally {
        giveBack();
      }
    },
  );

  router.get(
    '/apps/:cluster/:namespace/:name/logs/events',
    async (request, response) => {
      await stream(request, response, logStreamQuerySchema, (query, caller) =>
        service.watchLogs({ ref: appRefFromPath(request), ...query }, caller),
      );
    },
  );

  return router;
}

/** Browsers send `Cache-Control: no-cache` along with a tag that a script sets, which Express takes for a wish not to hear 304. */
function knows(request: Request, etag: string): boolean {
  const tags = request.get('If-None-Match')?.split(',') ?? [];
  return tags.some(tag => tag.trim() === etag);
}

/** The views in a stream are as short as those that are asked for. */
async function* sentMessages(messages: AsyncIterable<AppStreamMessage>) {
  for await (const message of messages) {
    yield message.type === 'view'
      ? { ...message, view: sentView(message.view) }
      : message;
  }
}

/** In development Backstage's own way indents, which doubles the size. */
function sendJson(response: Response, body: unknown): void {
  response.type('json').send(JSON.stringify(body));
}
