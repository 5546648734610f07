import {
  ContainerResult,
  RepairObjectRef,
  RepairTarget,
  ServerCommand,
  ServerContent,
} from '@stateful-apps/backstage-plugin-node';
import { ActingGateway } from '../actions/ActionContext';

interface CallOptions {
  signal?: AbortSignal;
}

/**
 * Confirms the lock before each change, because the process can be suspended
 * between any two changes.
 */
export class LockCheckingGateway implements ActingGateway {
  readonly #inner: ActingGateway;
  readonly #confirm: () => Promise<void>;

  constructor(inner: ActingGateway, confirm: () => Promise<void>) {
    this.#inner = inner;
    this.#confirm = confirm;
  }

  reviewAccess(
    ...review: Parameters<ActingGateway['reviewAccess']>
  ): ReturnType<ActingGateway['reviewAccess']> {
    return this.#inner.reviewAccess(...review);
  }

  async run(
    target: RepairTarget,
    command: ServerCommand,
    options?: CallOptions,
  ): Promise<ContainerResult> {
    await this.#confirm();
    return this.#inner.run(target, command, options);
  }

  save(
    target: RepairTarget,
    content: ServerContent,
    options?: CallOptions,
  ): AsyncIterable<Uint8Array> {
    return this.#inner.save(target, content, options);
  }

  async load(
    target: RepairTarget,
    content: 'data' | 'snapshot' | 'license',
    bytes: AsyncIterable<Uint8Array>,
    options?: CallOptions,
  ): Promise<void> {
    await this.#confirm();
    return this.#inner.load(target, content, bytes, options);
  }

  getObject(
    ref: RepairObjectRef,
    options?: CallOptions,
  ): Promise<unknown | undefined> {
    return this.#inner.getObject(ref, options);
  }

  async createObject(
    ref: RepairObjectRef,
    object: object,
    options?: CallOptions & { dryRun?: boolean },
  ): Promise<unknown> {
    await this.#confirm();
    return this.#inner.createObject(ref, object, options);
  }

  async patchObject(
    ref: RepairObjectRef,
    patch: object,
    options?: CallOptions,
  ): Promise<unknown> {
    await this.#confirm();
    return this.#inner.patchObject(ref, patch, options);
  }

  async deleteObject(
    ref: RepairObjectRef,
    options: Parameters<ActingGateway['deleteObject']>[1],
  ): Promise<void> {
    await this.#confirm();
    return this.#inner.deleteObject(ref, options);
  }
}
