import { AuthService, DiscoveryService } from '@backstage/backend-plugin-api';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  AccessAttributes,
  ContainerRequest,
  ContainerResult,
  CreateGateway,
  GatewayError,
  GatewayObjectRef,
  gatewayRoute,
  retryThrottled,
  WritableResource,
} from '@stateful-apps/backstage-plugin-node';
import { malformedResponseError } from './errors';
import {
  GatewayCall,
  GatewayConnection,
  withTimeout,
} from './GatewayConnection';
import { parseContainerResult, reviewAccess } from './sharedRequests';

/** Longer than the gateway's own timeouts. */
const TIMEOUT_MS = 75_000;

/** Extra time for a command's result to travel back. */
const CONTAINER_GRACE_MS = 5_000;

/** An object is at most 1.5 MB, but responses add its managed fields. */
const MAX_OBJECT_BYTES = 4 * 1024 * 1024;
const MAX_OBJECTS_BYTES = 16 * 1024 * 1024;

/** Size limit of a command's result, without its output. */
const MAX_RESULT_BYTES = 64 * 1024;

/** JSON can escape each byte of a command's output as six bytes. */
const CONTAINER_FACTOR = 6;

/** HTTP client for the gateway's routes that create and delete apps. */
export class CreateGatewayClient implements CreateGateway {
  readonly #connection: GatewayConnection;

  private constructor(connection: GatewayConnection) {
    this.#connection = connection;
  }

  static create(options: {
    discovery: DiscoveryService;
    auth: AuthService;
  }): CreateGatewayClient {
    return new CreateGatewayClient(GatewayConnection.create(options));
  }

  async getObject(
    ref: GatewayObjectRef,
    options?: { signal?: AbortSignal },
  ): Promise<unknown | undefined> {
    const { object } = await this.#request(
      {
        ...gatewayRoute('createGetObject', ref),
        query: { namespace: ref.namespace },
        signal: withTimeout(options?.signal, TIMEOUT_MS),
      },
      MAX_OBJECT_BYTES,
    );
    return object;
  }

  async listObjects(
    where: {
      cluster: string;
      resource: WritableResource;
      namespace: string;
      labels: Record<string, string>;
    },
    options?: { signal?: AbortSignal },
  ): Promise<unknown[]> {
    const { cluster, resource, namespace, labels } = where;
    const labelSelector = Object.entries(labels)
      .map(([key, value]) => `${key}=${value}`)
      .join(',');
    const { objects } = await this.#request(
      {
        ...gatewayRoute('createListObjects', { cluster, resource }),
        query: { namespace, labelSelector },
        signal: withTimeout(options?.signal, TIMEOUT_MS),
      },
      MAX_OBJECTS_BYTES,
    );
    if (!Array.isArray(objects))
      throw malformedResponseError('returned no list of objects');
    return objects;
  }

  async applyObject(
    ref: GatewayObjectRef,
    object: object,
    options: Parameters<CreateGateway['applyObject']>[2],
  ): Promise<unknown> {
    const answer = await this.#request(
      {
        ...gatewayRoute('createApplyObject', ref),
        query: {
          namespace: ref.namespace,
          dryRun: options.dryRun,
          takesEdits: options.takesEdits,
          handsOver: options.handsOver,
        },
        body: object,
        signal: withTimeout(options.signal, TIMEOUT_MS),
      },
      MAX_OBJECT_BYTES,
    );
    return answer.object;
  }

  async deleteObject(
    ref: GatewayObjectRef,
    options: { uid: string; dryRun: boolean; signal?: AbortSignal },
  ): Promise<void> {
    const { uid, dryRun, signal } = options;
    await this.#request(
      {
        ...gatewayRoute('createDeleteObject', ref),
        query: { namespace: ref.namespace, uid, dryRun },
        signal: withTimeout(signal, TIMEOUT_MS),
      },
      MAX_OBJECT_BYTES,
    );
  }

  async reviewAccess(
    cluster: string,
    attributes: AccessAttributes,
    options?: { signal?: AbortSignal },
  ): Promise<{ allowed: boolean; reason?: string }> {
    const route = gatewayRoute('createAccessReview', { cluster });
    return reviewAccess(this.#connection, route, attributes, options);
  }

  async dryRunAdmission(
    { cluster, namespace }: Pick<AppRef, 'cluster' | 'namespace'>,
    body: object,
    options?: { signal?: AbortSignal },
  ): Promise<{ object: unknown; warnings: string[] }> {
    const { object, warnings } = await this.#request(
      {
        ...gatewayRoute('createAdmission', { cluster, namespace }),
        body,
        signal: withTimeout(options?.signal, TIMEOUT_MS),
      },
      MAX_OBJECT_BYTES,
    );
    if (!Array.isArray(warnings))
      throw malformedResponseError('returned no list of warnings');
    return { object, warnings: warnings.map(String) };
  }

  async checkBackups(
    { cluster, namespace, name }: AppRef,
    options: { tls: boolean; acls: boolean; signal?: AbortSignal },
  ): Promise<{ problem?: string }> {
    const { tls, acls, signal } = options;
    const { problem } = await this.#request(
      {
        ...gatewayRoute('createBackupCheck', { cluster, namespace, app: name }),
        query: { tls, acls },
        signal: withTimeout(signal, TIMEOUT_MS),
      },
      MAX_RESULT_BYTES,
    );
    return problem === undefined ? {} : { problem: String(problem) };
  }

  async mayPortForward(
    { cluster, namespace }: Pick<AppRef, 'cluster' | 'namespace'>,
    options?: { signal?: AbortSignal },
  ): Promise<boolean> {
    const pods = { verb: 'get', group: '', resource: 'pods' };
    const { allowed } = await this.#request(
      {
        ...gatewayRoute('setupAccessReviews', { cluster, use: 'probe' }),
        query: { namespace },
        body: { permissions: [{ ...pods, subresource: 'portforward' }] },
        signal: withTimeout(options?.signal, TIMEOUT_MS),
      },
      MAX_RESULT_BYTES,
    );
    if (!Array.isArray(allowed) || typeof allowed[0] !== 'boolean')
      throw malformedResponseError('returned no access review');
    return allowed[0];
  }

  async runInContainer(request: ContainerRequest): Promise<ContainerResult> {
    const { uid, timeoutMs, maxBytes } = request;
    const answer = await this.#request(
      {
        ...gatewayRoute('createRunInContainer', request),
        query: { uid, timeoutMs, maxBytes },
        signal: withTimeout(request.signal, timeoutMs + CONTAINER_GRACE_MS),
      },
      maxBytes * CONTAINER_FACTOR + MAX_RESULT_BYTES,
    );
    return parseContainerResult(answer);
  }

  /** Waits out Backstage's own rate limit. A 429 with a status is the API server's, which the gateway has retried. */
  #request(
    call: GatewayCall,
    maxBytes: number,
  ): Promise<Record<string, unknown>> {
    return retryThrottled(
      () => this.#connection.requestObject(call, maxBytes),
      {
        delayOf: error =>
          error instanceof GatewayError &&
          error.reason === 'throttled' &&
          !error.status
            ? error.retryAfterMs
            : undefined,
        maxWaitMs: TIMEOUT_MS,
        signal: call.signal,
      },
    );
  }
}
