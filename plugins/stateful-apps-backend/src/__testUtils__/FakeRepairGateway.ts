import { RaftPeer } from '@stateful-apps/backstage-plugin-common';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import {
  AccessAttributes,
  ContainerResult,
  GatewayError,
  RepairGateway,
  RepairObjectRef,
  RepairTarget,
  ServerCommand,
  ServerContent,
} from '@stateful-apps/backstage-plugin-node';
import { consulData, consulSnapshot } from './archives';

/** The state of a Consul server that repairs use. */
interface FakeServer {
  nodeId: string;
  /** The highest fencing token that it has seen. */
  fence: number;
  /** `peers.json`, until the next start. */
  staged?: RaftPeer[];
  /** The `peers.json` that it last started with. */
  recovered?: RaftPeer[];
  restored: number;
  starts: number;
}

const OK: ContainerResult = { exitCode: 0, stdout: '', stderr: '' };

const denied = () => Promise.reject(new GatewayError('forbidden', 'Denied.'));

/**
 * An in-memory cluster for repairs. It rejects what an API server would, and
 * commands with an outdated fencing token.
 */
export class FakeRepairGateway implements RepairGateway {
  readonly objects = new Map<string, any>();
  readonly servers = new Map<string, FakeServer>();
  /**
   * Denied requests: `verb resource`, optionally followed by a name, or by `*`
   * for the permission on all names.
   */
  readonly forbidden = new Set<string>();
  /** Every change, in its order. */
  readonly changes: string[] = [];
  /** Pods whose kubelets do not report a container restart. */
  readonly late = new Set<string>();
  /** How many keys clients have written to a newly formed cluster. */
  keys = 0;
  /** The Raft index of the snapshots that servers return. */
  index = 1_000_000;
  /** Overrides a command's result. */
  answer: (
    command: ServerCommand['command'],
    pod: string,
  ) => ContainerResult | undefined = () => undefined;
  /** Admits every write. A test can add admission rules in the middle of a run. */
  dryRun: RepairGateway['dryRun'] = async () => ({});
  checkPodStart = denied;
  listAutoscalers = denied;
  listQuotas = denied;
  #version = 1;

  constructor({ pods, ref, probes }: AppInputs) {
    for (const { name, uid, containers } of pods) {
      const probe = probes.get(uid);
      const nodeId = (probe?.kind === 'consul' && probe.nodeId) || uid;
      this.#start(name, nodeId);
      this.#put(`pods ${ref.namespace}/${name}`, {
        metadata: { name, uid },
        spec: { containers: containers.map(it => ({ name: it.name })) },
        status: {
          podIP: '10.0.0.1',
          containerStatuses: containers.map(it => ({
            name: it.name,
            containerID: it.containerId,
            state: { running: {} },
          })),
        },
      });
    }
  }

  async reviewAccess(
    _where: object,
    right: Omit<AccessAttributes, 'group' | 'namespace'>,
  ): Promise<{ allowed: boolean }> {
    const { verb, resource, subresource, name = '*' } = right;
    const what = [resource, subresource].filter(Boolean).join('/');
    const asked = [`${verb} ${what}`, `${verb} ${what} ${name}`];
    return { allowed: !asked.some(it => this.forbidden.has(it)) };
  }

  async run(
    target: RepairTarget,
    command: ServerCommand,
  ): Promise<ContainerResult> {
    const server = this.#serverIn(target);
    const refusal = this.answer(command.command, target.pod);
    if (refusal) return refusal;
    if ('fence' in command) {
      if (server.fence > command.fence) {
        const stderr = 'A newer repair has started on this server.';
        return { exitCode: 1, stdout: '', stderr };
      }
      server.fence = command.fence;
    }
    if (command.command === 'count-keys') {
      const stdout = server.restored > 0 ? 'marked' : String(this.keys);
      return { ...OK, stdout };
    }
    if (command.command === 'read-restore-facts') {
      return { ...OK, stdout: '{}' };
    }
    if (command.command === 'read-peers') {
      const stdout = server.staged ? JSON.stringify(server.staged) : '';
      return { ...OK, stdout };
    }
    if (command.command === 'restart-server' && !server.staged) return OK;
    const isReading = /^(read|digest)/.test(command.command);
    if (!isReading) this.changes.push(`${command.command} ${target.pod}`);
    if (command.command === 'stage-peers') server.staged = command.peers;
    if (command.command === 'unstage-peers') server.staged = undefined;
    if (command.command === 'restart-server') this.#restart(target, server);
    return { ...OK, stdout: isReading ? 'keys and values: 7 a' : '' };
  }

  async *save(
    target: RepairTarget,
    content: ServerContent,
  ): AsyncGenerator<Uint8Array> {
    const { nodeId } = this.#serverIn(target);
    yield await (content === 'data'
      ? consulData(nodeId)
      : consulSnapshot({}, this.index));
  }

  async load(
    target: RepairTarget,
    content: 'data' | 'snapshot' | 'license',
    bytes: AsyncIterable<Uint8Array>,
  ): Promise<void> {
    const server = this.#serverIn(target);
    for await (const _ of bytes);
    this.changes.push(`load-${content} ${target.pod}`);
    if (content === 'snapshot') server.restored += 1;
  }

  async getObject(ref: RepairObjectRef): Promise<unknown | undefined> {
    return structuredClone(this.objects.get(keyOf(ref)));
  }

  async createObject(ref: RepairObjectRef, object: any): Promise<unknown> {
    const key = keyOf(ref);
    if (this.objects.has(key)) {
      throw new GatewayError('conflict', `${ref.name} exists already`);
    }
    if (ref.resource !== 'leases') {
      this.changes.push(`create ${ref.resource} ${ref.name}`);
    }
    if (ref.resource === 'pods') this.#start(ref.name, 'none yet');
    return this.#put(key, {
      ...object,
      metadata: { ...object.metadata, uid: `uid-${this.#version}` },
      ...(ref.resource === 'pods' && {
        status: {
          podIP: '10.0.0.9',
          containerStatuses: [
            { name: 'consul', containerID: 'x', state: { running: {} } },
          ],
        },
      }),
    });
  }

  async patchObject(ref: RepairObjectRef, patch: any): Promise<unknown> {
    const key = keyOf(ref);
    const object = this.objects.get(key);
    if (!object) throw new GatewayError('not-found', `${ref.name} not found`);
    const { uid, resourceVersion } = patch.metadata ?? {};
    if (
      (uid && uid !== object.metadata.uid) ||
      (resourceVersion && resourceVersion !== object.metadata.resourceVersion)
    ) {
      throw new GatewayError('conflict', 'the object has been modified');
    }
    if (ref.resource !== 'leases' && Object.keys(patch).length > 0) {
      this.changes.push(
        `patch ${ref.resource} ${ref.name} ${JSON.stringify(patch)}`,
      );
    }
    return this.#put(key, merge(object, patch));
  }

  async deleteObject(
    ref: RepairObjectRef,
    { uid }: { uid: string },
  ): Promise<void> {
    const key = keyOf(ref);
    const object = this.objects.get(key);
    if (!object) throw new GatewayError('not-found', `${ref.name} not found`);
    if (object.metadata.uid !== uid) {
      throw new GatewayError('conflict', 'Precondition failed: UID');
    }
    this.changes.push(`delete ${ref.resource} ${ref.name}`);
    this.objects.delete(key);
  }

  #start(pod: string, nodeId: string): void {
    const server = { nodeId, fence: 0, restored: 0, starts: 1 };
    this.servers.set(pod, server);
  }

  #restart({ pod, namespace }: RepairTarget, server: FakeServer): void {
    server.starts += 1;
    server.recovered = server.staged;
    server.staged = undefined;
    if (this.late.has(pod)) return;
    const object = this.objects.get(`pods ${namespace}/${pod}`);
    for (const status of object.status.containerStatuses) {
      status.containerID = `start-${server.starts}`;
    }
  }

  #serverIn({ namespace, pod, podUid, containerId }: RepairTarget): FakeServer {
    const object = this.objects.get(`pods ${namespace}/${pod}`);
    const [status] = object?.status.containerStatuses ?? [];
    const isMeant =
      (object ? object.metadata.uid === podUid : !containerId) &&
      (!containerId || containerId === status.containerID);
    const server = this.servers.get(pod);
    if (isMeant && server) return server;
    throw new GatewayError('conflict', `${pod} is another one by now.`);
  }

  #put(key: string, object: any): any {
    this.#version += 1;
    const resourceVersion = String(this.#version);
    const metadata = { ...object.metadata, resourceVersion };
    this.objects.set(key, { ...object, metadata });
    return structuredClone(this.objects.get(key));
  }
}

function keyOf({ resource, namespace, name }: RepairObjectRef): string {
  return `${resource} ${namespace}/${name}`;
}

/** A JSON merge patch. */
function merge(target: any, patch: any): any {
  if (typeof patch !== 'object' || patch === null) return patch;
  if (Array.isArray(patch)) return patch;
  const merged = { ...target };
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) delete merged[key];
    else merged[key] = merge(merged[key], value);
  }
  return merged;
}
