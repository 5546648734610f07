import { isDeepStrictEqual } from 'util';
import {
  AccessAttributes,
  ContainerRequest,
  ContainerResult,
  CreateGateway,
  GatewayError,
  GatewayObjectRef,
  WritableResource,
} from '@stateful-apps/backstage-plugin-node';

/** One write that arrived. */
export interface FakeWrite {
  verb: 'apply' | 'delete';
  resource: WritableResource;
  name: string;
  dryRun: boolean;
}

/**
 * An in-memory cluster for writes. It stores applied objects with UIDs, and
 * rejects requests as an API server does.
 */
export class FakeCreateGateway implements CreateGateway {
  readonly objects = new Map<string, any>();
  /** In order, including dry runs. */
  readonly writes: FakeWrite[] = [];
  /** RBAC permissions that the credential lacks: `verb resource`. */
  readonly denied = new Set<string>();
  /** Called before each write. Throw to fail the write. */
  onWrite: (write: FakeWrite) => Promise<void> = async () => {};
  readonly commands: ContainerRequest[] = [];
  run: (request: ContainerRequest) => Promise<ContainerResult> = async () => ({
    exitCode: 0,
    stdout: '',
    stderr: '',
  });
  dryRunAdmission: CreateGateway['dryRunAdmission'] = async (_, object) => ({
    object,
    warnings: [],
  });
  checkBackups: CreateGateway['checkBackups'] = async () => ({});
  #uids = 0;
  /** The first object gets resource version 2, as in Kubernetes. */
  #version = 1;

  constructor(...namespaces: string[]) {
    for (const name of namespaces) {
      this.put('namespaces', { metadata: { name } });
    }
  }

  /** Stores an object as another client would. */
  put(resource: WritableResource, object: any): any {
    const { namespace, name } = object.metadata;
    const uid = `uid-${++this.#uids}`;
    const resourceVersion = this.#nextVersion();
    const stored = {
      ...object,
      metadata: { uid, resourceVersion, ...object.metadata },
    };
    this.objects.set(keyOf({ resource, namespace, name }), stored);
    return stored;
  }

  find(resource: WritableResource, name: string, namespace?: string): any {
    return this.objects.get(keyOf({ resource, namespace, name }));
  }

  async getObject(ref: GatewayObjectRef): Promise<unknown | undefined> {
    return structuredClone(this.objects.get(keyOf(ref)));
  }

  async listObjects(where: {
    resource: WritableResource;
    namespace: string;
    labels: Record<string, string>;
  }): Promise<unknown[]> {
    const found = [...this.objects].filter(
      ([key, { metadata }]) =>
        key.startsWith(`${where.resource} ${where.namespace}/`) &&
        Object.entries(where.labels).every(
          ([label, value]) => metadata.labels?.[label] === value,
        ),
    );
    return structuredClone(found.map(([, object]) => object));
  }

  async applyObject(
    ref: GatewayObjectRef,
    object: any,
    { dryRun }: { dryRun: boolean },
  ): Promise<unknown> {
    const { resource, name, namespace } = ref;
    await this.#write({ verb: 'apply', resource, name, dryRun });
    if (namespace && !this.objects.has(`namespaces /${namespace}`)) {
      throw new GatewayError(
        'not-found',
        `namespaces "${namespace}" not found`,
        { status: 404 },
      );
    }
    const before = this.objects.get(keyOf(ref));
    const { uid, resourceVersion, ...metadata } = object.metadata;
    if (uid && uid !== before?.metadata.uid) {
      throw new GatewayError('conflict', 'uid mismatch', { status: 409 });
    }
    if (
      before &&
      resourceVersion &&
      resourceVersion !== before.metadata.resourceVersion
    ) {
      throw new GatewayError('conflict', 'the object has been modified', {
        status: 409,
      });
    }
    if (before?.immutable && !isDeepStrictEqual(before.data, object.data)) {
      throw new GatewayError(
        'invalid',
        `${name} is invalid: data: Forbidden: field is immutable when \`immutable\` is set`,
        { status: 422 },
      );
    }
    const after = {
      ...before,
      ...structuredClone(object),
      metadata: {
        ...before?.metadata,
        ...metadata,
        uid: before?.metadata.uid ?? `uid-${++this.#uids}`,
        managedFields: [{ manager: 'stateful-apps', operation: 'Apply' }],
      },
    };
    if (!isDeepStrictEqual(after, before)) {
      after.metadata.resourceVersion = this.#nextVersion();
    }
    if (!dryRun) this.objects.set(keyOf(ref), after);
    return structuredClone(after);
  }

  async deleteObject(
    ref: GatewayObjectRef,
    { uid, dryRun }: { uid: string; dryRun: boolean },
  ): Promise<void> {
    const { resource, name } = ref;
    await this.#write({ verb: 'delete', resource, name, dryRun });
    const before = this.objects.get(keyOf(ref));
    if (!before) throw new GatewayError('not-found', `${name} not found`);
    if (before.metadata.uid !== uid) {
      throw new GatewayError('conflict', 'Precondition failed: UID');
    }
    if (!dryRun) this.objects.delete(keyOf(ref));
  }

  async reviewAccess(
    _cluster: string,
    { verb, resource }: AccessAttributes,
  ): Promise<{ allowed: boolean; reason?: string }> {
    return { allowed: !this.denied.has(`${verb} ${resource}`) };
  }

  async runInContainer(request: ContainerRequest): Promise<ContainerResult> {
    this.commands.push(request);
    return this.run(request);
  }

  #nextVersion(): string {
    this.#version += 1;
    return String(this.#version);
  }

  async #write(write: FakeWrite): Promise<void> {
    this.writes.push(write);
    await this.onWrite(write);
  }
}

function keyOf(ref: {
  resource: WritableResource;
  namespace?: string;
  name: string;
}): string {
  return `${ref.resource} ${ref.namespace ?? ''}/${ref.name}`;
}
