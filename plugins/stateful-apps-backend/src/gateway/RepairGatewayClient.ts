import { AuthService, DiscoveryService } from '@backstage/backend-plugin-api';
import {
  AppRef,
  AutoscalerFacts,
  DryRunRequest,
  DryRunResult,
  PodStartFacts,
  QuotaFacts,
} from '@stateful-apps/backstage-plugin-common';
import {
  AccessAttributes,
  ContainerResult,
  gatewayRoute,
  RepairGateway,
  RepairObjectRef,
  RepairTarget,
  sealed,
  ServerCommand,
  ServerContent,
  unsealed,
} from '@stateful-apps/backstage-plugin-node';
import { truncatedResponseError, withConsulTimeouts } from './errors';
import {
  GatewayCall,
  GatewayConnection,
  withTimeout,
} from './GatewayConnection';
import {
  autoscalersSchema,
  dryRunSchema,
  podStartSchema,
  quotasSchema,
} from './repairSchemas';
import { parseContainerResult, reviewAccess } from './sharedRequests';
import { TracedBytes } from './streams';

/** Longer than the gateway's own timeouts. */
const OBJECT_TIMEOUT_MS = 75_000;
const COMMAND_TIMEOUT_MS = 150_000;
const CONTENT_TIMEOUT_MS = 76 * 60_000;

/** An object is at most 1.5 MB, but responses add its managed fields. */
const MAX_OBJECT_BYTES = 4 * 1024 * 1024;
const MAX_RESULT_BYTES = 1024 * 1024;

interface Options {
  signal?: AbortSignal;
}

/** HTTP client for the gateway's repair routes. */
export class RepairGatewayClient implements RepairGateway {
  readonly #connection: GatewayConnection;

  private constructor(connection: GatewayConnection) {
    this.#connection = connection;
  }

  static create(options: {
    discovery: DiscoveryService;
    auth: AuthService;
  }): RepairGatewayClient {
    return new RepairGatewayClient(GatewayConnection.create(options));
  }

  reviewAccess(
    { cluster, namespace }: { cluster: string; namespace: string },
    attributes: Omit<AccessAttributes, 'namespace'>,
    options?: Options,
  ): Promise<{ allowed: boolean; reason?: string }> {
    const route = gatewayRoute('repairAccessReview', { cluster, namespace });
    return reviewAccess(this.#connection, route, attributes, options);
  }

  async run(
    target: RepairTarget,
    command: ServerCommand,
    options?: Options,
  ): Promise<ContainerResult> {
    const answer = await this.#connection.requestObject(
      {
        ...gatewayRoute('repairCommand', target),
        query: queryOf(target),
        body: command,
        signal: withTimeout(options?.signal, COMMAND_TIMEOUT_MS),
      },
      MAX_RESULT_BYTES,
    );
    return parseContainerResult(answer);
  }

  async *save(
    target: RepairTarget,
    content: ServerContent,
    options?: Options,
  ): AsyncGenerator<Uint8Array, void, undefined> {
    const startedAt = performance.now();
    const explain = (error: unknown) =>
      content.endsWith('snapshot')
        ? withConsulTimeouts(error, startedAt)
        : error;
    const { body } = await this.#connection
      .request({
        ...gatewayRoute('repairSave', { ...target, content }),
        query: queryOf(target),
        signal: withTimeout(options?.signal, CONTENT_TIMEOUT_MS),
      })
      .catch(error => Promise.reject(explain(error)));
    try {
      yield* unsealed(body ?? []);
    } catch (error) {
      throw explain(truncatedResponseError(error));
    }
  }

  async load(
    target: RepairTarget,
    content: 'data' | 'snapshot' | 'license',
    bytes: AsyncIterable<Uint8Array>,
    options?: Options,
  ): Promise<void> {
    const source = new TracedBytes(bytes);
    const startedAt = performance.now();
    try {
      await this.#connection.requestObject(
        {
          ...gatewayRoute('repairLoad', { ...target, content }),
          query: queryOf(target),
          content: sealed(source),
          signal: withTimeout(options?.signal, CONTENT_TIMEOUT_MS),
        },
        MAX_RESULT_BYTES,
      );
    } catch (error) {
      if (source.error) throw source.error;
      throw content === 'snapshot'
        ? withConsulTimeouts(error, startedAt)
        : error;
    }
  }

  async getObject(
    ref: RepairObjectRef,
    options?: Options,
  ): Promise<unknown | undefined> {
    return this.#object('repairGetObject', ref, {}, options);
  }

  async createObject(
    ref: RepairObjectRef,
    object: object,
    options?: Options & { dryRun?: boolean },
  ): Promise<unknown> {
    const query = options?.dryRun ? { dryRun: 'true' } : undefined;
    return this.#object(
      'repairCreateObject',
      ref,
      { body: object, query },
      options,
    );
  }

  async patchObject(
    ref: RepairObjectRef,
    patch: object,
    options?: Options,
  ): Promise<unknown> {
    return this.#object('repairPatchObject', ref, { body: patch }, options);
  }

  async deleteObject(
    ref: RepairObjectRef,
    options: Parameters<RepairGateway['deleteObject']>[1],
  ): Promise<void> {
    const { signal, ...query } = options;
    await this.#object('repairDeleteObject', ref, { query }, { signal });
  }

  async checkPodStart(
    { cluster, namespace, name }: AppRef,
    revision: string,
    options?: Options & { keyring?: Record<string, string> },
  ): Promise<PodStartFacts> {
    const answer = await this.#connection.requestObject(
      {
        ...gatewayRoute('repairPodStart', { cluster, namespace, name }),
        query: { revision, ...options?.keyring },
        signal: withTimeout(options?.signal, OBJECT_TIMEOUT_MS),
      },
      MAX_RESULT_BYTES,
    );
    return podStartSchema.parse(answer);
  }

  async listAutoscalers({
    cluster,
    namespace,
    name,
  }: AppRef): Promise<AutoscalerFacts[]> {
    const answer = await this.#connection.requestObject(
      {
        ...gatewayRoute('repairAutoscalers', { cluster, namespace, name }),
        signal: withTimeout(undefined, OBJECT_TIMEOUT_MS),
      },
      MAX_RESULT_BYTES,
    );
    return autoscalersSchema.parse(answer).items;
  }

  async dryRun(
    { cluster, namespace }: AppRef,
    write: DryRunRequest,
    options?: Options,
  ): Promise<DryRunResult> {
    const answer = await this.#connection.requestObject(
      {
        ...gatewayRoute('repairDryRun', { cluster, namespace }),
        body: write,
        signal: withTimeout(options?.signal, OBJECT_TIMEOUT_MS),
      },
      MAX_RESULT_BYTES,
    );
    return dryRunSchema.parse(answer);
  }

  async listQuotas(
    { cluster, namespace }: AppRef,
    options?: Options,
  ): Promise<QuotaFacts[]> {
    const answer = await this.#connection.requestObject(
      {
        ...gatewayRoute('repairQuotas', { cluster, namespace }),
        signal: withTimeout(options?.signal, OBJECT_TIMEOUT_MS),
      },
      MAX_RESULT_BYTES,
    );
    return quotasSchema.parse(answer).items;
  }

  async #object(
    route: `repair${'Get' | 'Create' | 'Patch' | 'Delete'}Object`,
    { app, ...ref }: RepairObjectRef,
    call: Pick<GatewayCall, 'body' | 'query'>,
    options?: Options,
  ): Promise<unknown> {
    const { object } = await this.#connection.requestObject(
      {
        ...call,
        ...(app && { query: { ...call.query, app } }),
        ...gatewayRoute(route, ref),
        signal: withTimeout(options?.signal, OBJECT_TIMEOUT_MS),
      },
      MAX_OBJECT_BYTES,
    );
    return object;
  }
}

/** The fields of a target that are not in the path. */
function queryOf({
  cluster,
  namespace,
  pod,
  container,
  ...query
}: RepairTarget): GatewayCall['query'] {
  return query;
}
