import { AuditorService, HttpAuthService } from '@backstage/backend-plugin-api';
import {
  ApiResponse,
  ApiRoute,
  ApiRouteOf,
  ApiStatus,
} from '@stateful-apps/backstage-plugin-common/internal';
import express, { Request, Response } from 'express';
import Router from 'express-promise-router';
import { untilClosed } from '../lib/eventStream';
import { CallOptions, sendJson } from '../lib/http';
import { auditCall, AuditEvent, Outcome, Severity } from './audit';

/** What happens in a call, in this order, whether it comes by HTTP or from another part of the plugin. */
export interface Guard<Input, Grant, Result> {
  audit: ((input: Input, call: CallOptions) => AuditEvent) | 'none';
  /**
   * Checks the caller's permissions, and throws a refusal. `'in-serve'` leaves
   * that to `serve`, for permissions that depend on what it reads.
   */
  authorize: ((input: Input, call: CallOptions) => Promise<Grant>) | 'in-serve';
  /** @param grant - The result of `authorize`, such as a filter. */
  serve: (input: Input, call: CallOptions, grant: Grant) => Promise<Result>;
  outcome?: (result: NoInfer<Result>) => Outcome;
  /** Replaces the severity if the call succeeds. The event then starts after the call. */
  severityOf?: (
    result: NoInfer<Result>,
    input: Input,
    call: CallOptions,
  ) => Severity;
}

/** A route of the OpenAPI document. */
interface Route<R, Input, Grant, Result> extends Guard<Input, Grant, Result> {
  /** Parses a JSON request body of at most this size, such as `4kb`. */
  maxBody?: string;
  /** Validates the request. An invalid one is not audited. */
  read: (request: Request, response: Response) => Input;
  /** Runs the call and writes the response. Default: its result as uncached JSON. */
  send?: (
    response: Response<ApiResponse<R>>,
    run: () => Promise<NoInfer<Result>>,
    call: CallOptions,
    input: Input,
  ) => Promise<unknown>;
  status?: ApiStatus<R>;
}

type Json = ApiRouteOf<'application/json'>;

/** What a route must state, because the document's types are not available at run time. */
type Stated<R> = (ApiStatus<R> extends 200 ? unknown : { status: number }) &
  (R extends Json ? unknown : { send: unknown });

type ResultOf<R> = R extends Json
  ? ApiResponse<R>
  : R extends ApiRouteOf<'text/event-stream'>
    ? AsyncIterable<ApiResponse<R>>
    : unknown;

/** The plugin's API. Each feature adds its routes, each with its permission check and audit event. */
export class RouteTable {
  readonly router: express.Router = Router();
  /** Adds a route that refuses services, and returns its call. */
  readonly forUsers = this.#for(['user']);
  /** Adds a route for users and services, and returns its call. */
  readonly forAllCallers = this.#for(['user', 'service']);

  constructor(
    private readonly options: {
      httpAuth: HttpAuthService;
      auditor: AuditorService;
    },
  ) {}

  #for(allow: Array<'user' | 'service'>) {
    return <R extends ApiRoute, Input, Grant, Result extends ResultOf<R>>(
      name: R,
      route: Route<R, Input, Grant, Result> & Stated<R>,
    ) => {
      const { maxBody, read, send, status } = route;
      const [method, path] = name.split(' ');
      this.router[method === 'POST' ? 'post' : 'get'](
        path.replace(/{(\w+)}/g, ':$1'),
        ...(maxBody ? [express.json({ limit: maxBody })] : []),
        async (request: Request, response: Response) => {
          try {
            const { httpAuth } = this.options;
            const credentials = await httpAuth.credentials(request, { allow });
            const input = read(request, response);
            const signal = untilClosed(response);
            const call = { credentials, request, signal };
            const run = () => this.#run(route, input, call);
            if (send) await send(response, run, call, input);
            else sendJson(response, await run(), { status });
          } finally {
            // Browsers read a response only after they have sent the whole body.
            request.resume();
          }
        },
      );
      return (input: Input, call: CallOptions) =>
        this.#run<Input, Grant, Result>(route, input, call);
    };
  }

  async #run<Input, Grant, Result>(
    {
      audit,
      authorize,
      serve,
      outcome,
      severityOf,
    }: Guard<Input, Grant, Result>,
    input: Input,
    call: CallOptions,
  ): Promise<Result> {
    const run = async () => {
      const grant =
        authorize === 'in-serve' ? undefined : await authorize(input, call);
      return serve(input, call, grant as Grant);
    };
    if (audit === 'none') return run();
    const event = audit(input, call);
    const started = severityOf && run();
    const severityLevel = await started?.then(
      result => severityOf?.(result, input, call),
      () => undefined,
    );
    return auditCall(
      this.options.auditor,
      { ...event, ...(severityLevel && { severityLevel }) },
      call,
      () => started ?? run(),
      outcome,
    );
  }
}
