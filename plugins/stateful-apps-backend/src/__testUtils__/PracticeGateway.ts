import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import {
  Gateway,
  GatewayCluster,
  GatewayError,
  GatewayListOptions,
  GatewayWatchOptions,
  MemberOperation,
  MemberOutcome,
  MemberRequest,
  MemberResponse,
} from '@stateful-apps/backstage-plugin-node';
import { ApiError, KubeObject, PracticeWorld } from 'practice-cluster';
import { selectedEvent, selectorOf } from './selectObjects';
import { thrownOutcome } from './thrownOutcome';

const PATHS: Readonly<Record<MemberOperation, string>> = {
  'consul-status-leader': '/v1/status/leader',
  'consul-status-peers': '/v1/status/peers',
  'consul-agent-members': '/v1/agent/members',
  'consul-agent-self': '/v1/agent/self',
  'consul-raft-configuration': '/v1/operator/raft/configuration?stale',
  'consul-autopilot-health': '/v1/operator/autopilot/health',
  'consul-autopilot-configuration': '/v1/operator/autopilot/configuration',
  'consul-ca-roots': '/v1/connect/ca/roots?stale',
  'tls-certificate': '/no-handshake-without-sockets',
  'web-page': '/',
};

interface Change {
  version: number;
  type: string;
  object: KubeObject;
  before?: KubeObject;
}

/**
 * A gateway to the practice cluster without HTTP, so only the cluster's clock
 * determines when responses arrive.
 */
export class PracticeGateway implements Gateway {
  /** The member queries that have no outcome yet. */
  pendingQueries = 0;
  readonly #world: PracticeWorld;
  readonly #only?: string;
  readonly #changes = new Map<string, Change[]>();
  readonly #waiting = new Set<() => void>();

  /** @param only - the name of the only StatefulSet to report. Default: all. */
  constructor(world: PracticeWorld, only?: string) {
    this.#world = world;
    this.#only = only;
    world.store.subscribe(({ type, object, previous }, resource) => {
      if (!this.#isReported(resource, object)) return;
      const changes = this.#changes.get(resource) ?? [];
      this.#changes.set(resource, changes);
      const version = Number(object.metadata.resourceVersion);
      changes.push({ version, type, object, before: previous });
      for (const wake of this.#waiting) wake();
      this.#waiting.clear();
    });
  }

  async listClusters(): Promise<GatewayCluster[]> {
    return [{ name: 'practice', readable: true, probe: 'own-credential' }];
  }

  async list(
    _cluster: string,
    resource: ResourceName,
    { namespace, ...selectors }: GatewayListOptions = {},
  ): Promise<unknown> {
    if (resource === 'datauploads')
      throw new GatewayError('not-found', `${resource} are not served.`);
    const { store } = this.#world;
    return {
      metadata: { resourceVersion: store.resourceVersion },
      items: store
        .list(resource, namespace)
        .filter(selectorOf(resource, selectors))
        .filter(object => this.#isReported(resource, object)),
    };
  }

  async *watch(
    _cluster: string,
    resource: ResourceName,
    {
      resourceVersion,
      signal,
      onOpen,
      namespace,
      ...selectors
    }: GatewayWatchOptions,
  ): AsyncGenerator<string> {
    const matches = selectorOf(resource, selectors);
    onOpen?.();
    let seen = Number(resourceVersion);
    while (!signal.aborted) {
      for (const change of this.#changes.get(resource) ?? []) {
        if (change.version <= seen) continue;
        seen = change.version;
        if (namespace && change.object.metadata.namespace !== namespace)
          continue;
        const event = selectedEvent(matches, change);
        if (event) yield JSON.stringify(event);
      }
      // The signal may have aborted during `yield`, and would never end the
      // wait.
      if (signal.aborted) return;
      await new Promise<void>(resolve => {
        this.#waiting.add(resolve);
        signal.addEventListener('abort', () => resolve(), { once: true });
      });
    }
  }

  #isReported(resource: string, { metadata }: KubeObject): boolean {
    if (resource !== 'statefulsets' || !this.#only) return true;
    return metadata.name === this.#only;
  }

  askMember(request: MemberRequest): Promise<MemberOutcome[]> {
    return Promise.all(
      request.operations.map(operation =>
        this.#ask(request, operation).catch(thrownOutcome),
      ),
    );
  }

  async #ask(
    { namespace, pod, scheme, port, timeoutMs }: MemberRequest,
    operation: MemberOperation,
  ): Promise<MemberResponse> {
    const { clock, runtime } = this.#world;
    const answer = runtime.proxy(namespace, pod, {
      method: 'GET',
      scheme,
      port,
      path: PATHS[operation],
      headers: {},
      body: new Uint8Array(),
    });
    let cancel = () => {};
    const late = new Promise<never>((_, reject) => {
      cancel = clock.after(timeoutMs, () =>
        reject(
          new GatewayError('timeout', `No answer within ${timeoutMs} ms.`),
        ),
      );
    });
    this.pendingQueries += 1;
    try {
      const { status, headers, body } = await Promise.race([answer, late]);
      return { status, contentType: headers['Content-Type'], body };
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      const reason = error.code === 404 ? 'not-found' : 'unreachable';
      throw new GatewayError(reason, error.message, { status: error.code });
    } finally {
      this.pendingQueries -= 1;
      cancel();
    }
  }

  podLog(): never {
    throw new Error('No scenario reads logs.');
  }

  async nodeLease(_cluster: string, node: string): Promise<unknown> {
    return this.#world.store.get('leases', 'kube-node-lease', node);
  }

  async nodeStats(_cluster: string, node: string): Promise<unknown> {
    return this.#world.runtime.statsSummary(node);
  }
}
