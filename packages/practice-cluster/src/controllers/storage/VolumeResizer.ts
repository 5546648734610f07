import { timestamps } from '../../clock/timestamps';
import { Machine } from '../../kubelets/Machine';
import { Clock, KubeObject, ObjectStore } from '../../types';
import { keyOf } from '../keyOf';
import { splitKey } from '../splitKey';
import { WorkQueue } from '../WorkQueue';
import { directoryOf } from './directoryOf';
import { quantity } from './quantity';

const CLAIMS = 'persistentvolumeclaims';
const MAX_SIZE = '20Gi';
/** A real kubelet takes up to 90 s, which would only slow down practice. */
const NODE_RESIZE_MS = 3_000;

/**
 * Expands a volume when its PVC requests more, with the conditions that the
 * external-resizer and the kubelet set. The pod keeps running.
 */
export class VolumeResizer {
  private readonly queue: WorkQueue;

  constructor(
    private readonly store: ObjectStore,
    private readonly clock: Clock,
    private readonly machines: ReadonlyMap<string, Machine>,
  ) {
    this.queue = new WorkQueue(clock, key => this.sync(key));
  }

  start(): void {
    this.store.subscribe(({ object }, resource) => {
      if (resource === CLAIMS && isNewRequest(object)) {
        this.queue.add(keyOf(object));
      }
    });
  }

  private sync(key: string): void {
    const [namespace, name] = splitKey(key);
    const claim = this.store.get(CLAIMS, namespace, name);
    if (!claim || !isNewRequest(claim)) return;
    const { storage } = claim.spec.resources.requests;
    if (quantity(storage) > quantity(MAX_SIZE)) {
      this.report(claim, 'ControllerResizeInfeasible', {
        type: 'ControllerResizeError',
        message: `failed to expand pvc with rpc error: code = OutOfRange desc = ${storage} exceeds the limit of ${MAX_SIZE}`,
      });
      return;
    }
    this.report(claim, 'NodeResizePending', {
      type: 'FileSystemResizePending',
      message:
        'Waiting for user to (re-)start a pod to finish file system resize of volume on node.',
    });
    this.clock.after(NODE_RESIZE_MS, () => this.finish(key, storage));
  }

  private report(
    { metadata, spec }: KubeObject,
    state: string,
    condition: { type: string; message: string },
  ): void {
    const lastTransitionTime = timestamps.seconds(this.clock.now());
    this.store.update(CLAIMS, metadata.namespace, metadata.name, draft => {
      Object.assign(draft.status, {
        allocatedResources: { storage: spec.resources.requests.storage },
        allocatedResourceStatuses: { storage: state },
        conditions: [{ type: 'Resizing' }, condition].map(it => ({
          ...it,
          status: 'True',
          lastTransitionTime,
        })),
      });
    });
  }

  private finish(key: string, storage: string): void {
    const [namespace, name] = splitKey(key);
    const claim = this.store.get(CLAIMS, namespace, name);
    // A later request has taken over.
    if (!claim || claim.status?.allocatedResources?.storage !== storage) return;
    const directory = directoryOf(claim, this.store, this.machines);
    if (!directory) return;
    directory.capacity = quantity(storage);
    const { volumeName } = claim.spec;
    this.store.update('persistentvolumes', undefined, volumeName, draft => {
      draft.spec.capacity = { storage };
    });
    this.store.update(CLAIMS, namespace, name, ({ status }) => {
      status.capacity = { storage };
      delete status.conditions;
      delete status.allocatedResourceStatuses;
    });
  }
}

function isNewRequest({ spec, status }: KubeObject): boolean {
  const storage = spec.resources?.requests?.storage;
  return (
    quantity(storage) > quantity(status?.capacity?.storage) &&
    storage !== status?.allocatedResources?.storage
  );
}
