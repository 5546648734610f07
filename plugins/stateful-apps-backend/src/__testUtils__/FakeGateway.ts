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
  PodLogRequest,
} from '@stateful-apps/backstage-plugin-node';
import { FakeLogs } from './FakeLogs';
import { thrownOutcome } from './thrownOutcome';

/** A Kubernetes object as a test writes it. */
export interface RawObject {
  metadata: {
    name: string;
    uid: string;
    namespace?: string;
    [key: string]: unknown;
  };
  [key: string]: unknown;
}

interface ResourceStore {
  objects: Map<string, RawObject>;
  events: Array<{ version: number; line: string }>;
  waiting: Set<() => void>;
}

/** A gateway to in-memory clusters, which tests fill with objects. */
export class FakeGateway implements Gateway {
  clusters: GatewayCluster[] = [cluster('one')];
  /** Why clusters cannot be listed. */
  problem?: GatewayError;
  /** Every request that was made to a member. */
  readonly asked: MemberRequest[] = [];
  /** The number of list and watch requests. */
  requests = 0;
  /**
   * A member's response to one operation. A thrown `GatewayError` becomes its
   * outcome.
   */
  members: (
    question: MemberRequest & { operation: MemberOperation },
  ) => Promise<MemberResponse> = async () => {
    throw new GatewayError('unreachable', 'Nobody is there.');
  };
  stats: (node: string) => Promise<unknown> = async () => ({ pods: [] });
  readonly logs = new FakeLogs();
  readonly #stores = new Map<string, ResourceStore>();
  #version = 100;

  async listClusters(): Promise<GatewayCluster[]> {
    if (this.problem) throw this.problem;
    return this.clusters;
  }

  async list(
    name: string,
    resource: ResourceName,
    _options?: GatewayListOptions,
  ): Promise<unknown> {
    this.requests += 1;
    return {
      metadata: { resourceVersion: String(this.#version) },
      items: [...this.#storeOf(name, resource).objects.values()],
    };
  }

  async *watch(
    name: string,
    resource: ResourceName,
    options: GatewayWatchOptions,
  ): AsyncGenerator<string> {
    this.requests += 1;
    options.onOpen?.();
    const store = this.#storeOf(name, resource);
    let seen = Number(options.resourceVersion);
    while (!options.signal.aborted) {
      for (const { version, line } of store.events) {
        if (version <= seen) continue;
        seen = version;
        yield line;
      }
      // The signal may have aborted during `yield`, and would never end the
      // wait.
      if (options.signal.aborted) return;
      await new Promise<void>(resolve => {
        store.waiting.add(resolve);
        options.signal.addEventListener('abort', () => resolve(), {
          once: true,
        });
      });
    }
  }

  askMember(request: MemberRequest): Promise<MemberOutcome[]> {
    this.asked.push(request);
    return Promise.all(
      request.operations.map(operation =>
        this.members({ ...request, operation }).catch(thrownOutcome),
      ),
    );
  }

  podLog(request: PodLogRequest): AsyncIterable<string> {
    return this.logs.read(request);
  }

  async nodeLease(): Promise<undefined> {
    return undefined;
  }

  nodeStats(_cluster: string, node: string): Promise<unknown> {
    return this.stats(node);
  }

  put(resource: ResourceName, object: RawObject, name = 'one'): void {
    const { objects } = this.#storeOf(name, resource);
    const type = objects.has(object.metadata.uid) ? 'MODIFIED' : 'ADDED';
    this.#emit(type, resource, object, name);
  }

  remove(resource: ResourceName, uid: string, name = 'one'): void {
    const object = this.#storeOf(name, resource).objects.get(uid);
    if (!object) throw new Error(`There is no ${resource} with uid ${uid}`);
    this.#emit('DELETED', resource, object, name);
  }

  #emit(
    type: 'ADDED' | 'MODIFIED' | 'DELETED',
    resource: ResourceName,
    object: RawObject,
    name: string,
  ): void {
    const store = this.#storeOf(name, resource);
    const version = ++this.#version;
    const current: RawObject = {
      ...object,
      metadata: { ...object.metadata, resourceVersion: String(version) },
    };
    if (type === 'DELETED') store.objects.delete(current.metadata.uid);
    else store.objects.set(current.metadata.uid, current);
    store.events.push({
      version,
      line: JSON.stringify({ type, object: current }),
    });
    for (const wake of store.waiting) wake();
    store.waiting.clear();
  }

  #storeOf(name: string, resource: ResourceName): ResourceStore {
    const key = `${name} ${resource}`;
    let store = this.#stores.get(key);
    if (!store) {
      store = { objects: new Map(), events: [], waiting: new Set() };
      this.#stores.set(key, store);
    }
    return store;
  }
}

/** A cluster that can be read. */
export function cluster(name: string): GatewayCluster {
  return { name, readable: true, probe: 'reading-credential' };
}
