import { readyCondition } from '../machinery/readyCondition';
import { Clock, KubeObject, ObjectStore } from '../types';

const PERIOD_MS = 20_000;
/** How long a node may be missing before its pods are deleted. */
const QUARANTINE_MS = 40_000;
const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service';

/**
 * Force-deletes pods that no kubelet will remove: pods of a deleted node, and
 * Terminating pods on a lost node with the out-of-service taint.
 */
export class PodGarbageCollector {
  /** When each node that still has pods was first found missing. */
  private missing = new Map<string, number>();

  constructor(
    private readonly store: ObjectStore,
    private readonly clock: Clock,
  ) {}

  start(): void {
    this.clock.after(PERIOD_MS, () => {
      this.collect();
      this.start();
    });
  }

  private collect() {
    const now = this.clock.now();
    const missing = new Map<string, number>();
    for (const pod of this.store.list('pods')) {
      const { nodeName } = pod.spec;
      if (!nodeName) continue;
      const node = this.store.get('nodes', undefined, nodeName);
      if (node) {
        if (pod.metadata.deletionTimestamp && isOutOfService(node)) {
          this.delete(pod);
        }
        continue;
      }
      const since = this.missing.get(nodeName) ?? now;
      missing.set(nodeName, since);
      if (now - since >= QUARANTINE_MS) this.delete(pod);
    }
    this.missing = missing;
  }

  /**
   * Marks the pod Failed first, because no kubelet will report its final phase.
   */
  private delete({ metadata: { namespace, name, uid } }: KubeObject) {
    this.store.update('pods', namespace, name, draft => {
      if (draft.status.phase !== 'Succeeded') draft.status.phase = 'Failed';
    });
    this.store.delete('pods', namespace, name, {
      gracePeriodSeconds: 0,
      preconditions: { uid },
    });
  }
}

function isOutOfService(node: KubeObject): boolean {
  const isTainted = (node.spec.taints ?? []).some(
    ({ key }: any) => key === OUT_OF_SERVICE,
  );
  return isTainted && readyCondition(node)?.status !== 'True';
}
