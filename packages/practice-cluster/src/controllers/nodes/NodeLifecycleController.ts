import { timestamps } from '../../clock/timestamps';
import { EventRecorder } from '../../machinery/EventRecorder';
import { readyCondition } from '../../machinery/readyCondition';
import { Clock, KubeObject, ObjectStore } from '../../types';

const SOURCE = { component: 'node-controller' };
const PERIOD_MS = 1_000;
const GRACE_MS = 20_000;
/** Measured delay between the node condition and the taint. */
const TAINT_AFTER_MS = 2_000;
const UNREACHABLE = 'node.kubernetes.io/unreachable';
const NOT_READY = 'node.kubernetes.io/not-ready';

/**
 * Taints nodes that stop sending heartbeats, and evicts their pods when the
 * tolerations expire. While no node is Ready it evicts nothing, because the
 * control plane is more likely the one that is cut off.
 */
export class NodeLifecycleController {
  /** Each node's last heartbeat, and when it was lost. */
  private readonly heard = new Map<string, { renewTime: string; at: number }>();
  private readonly lostAt = new Map<string, number>();
  /**
   * When each taint without a timestamp, such as a manual one, was first seen.
   */
  private noticed = new Map<string, number>();
  /** No node is Ready: Kubernetes' "master disruption mode". */
  private isDisrupted = false;

  constructor(
    private readonly store: ObjectStore,
    private readonly clock: Clock,
    private readonly events: EventRecorder,
  ) {}

  start(): void {
    this.clock.after(PERIOD_MS, () => {
      for (const node of this.store.list('nodes')) this.check(node);
      this.watchDisruption();
      for (const node of this.store.list('nodes')) this.taint(node);
      this.evict();
      this.start();
    });
  }

  private check(node: KubeObject) {
    const { name } = node.metadata;
    const now = this.clock.now();
    const renewTime = String(
      this.store.get('leases', 'kube-node-lease', name)?.spec.renewTime,
    );
    const last = this.heard.get(name);
    if (last?.renewTime !== renewTime) {
      this.heard.set(name, { renewTime, at: now });
    }
    const silent = now - (this.heard.get(name)?.at ?? now);
    if (silent < GRACE_MS) {
      this.lostAt.delete(name);
    } else if (!this.lostAt.has(name)) {
      this.lostAt.set(name, now);
      this.markUnknown(node);
    }
  }

  /** When the first node returns, the grace period of the others restarts. */
  private watchDisruption() {
    const wasDisrupted = this.isDisrupted;
    this.isDisrupted = !this.store.list('nodes').some(isReady);
    if (!wasDisrupted || this.isDisrupted) return;
    const now = this.clock.now();
    for (const name of this.lostAt.keys()) this.lostAt.set(name, now);
  }

  private taint(node: KubeObject) {
    const lostAt = this.lostAt.get(node.metadata.name);
    if (lostAt === undefined) {
      this.setTaints(node, isReady(node) ? undefined : NOT_READY);
    } else if (this.clock.now() - lostAt >= TAINT_AFTER_MS) {
      this.setTaints(node, UNREACHABLE);
    }
  }

  private markUnknown(node: KubeObject) {
    const now = timestamps.seconds(this.clock.now());
    const { name } = node.metadata;
    this.store.update('nodes', undefined, name, draft => {
      for (const condition of draft.status?.conditions ?? []) {
        condition.status = 'Unknown';
        condition.reason = 'NodeStatusUnknown';
        condition.message = 'Kubelet stopped posting node status.';
        condition.lastTransitionTime = now;
      }
    });
    this.events.record(
      SOURCE,
      node,
      'Normal',
      'NodeNotReady',
      `Node ${name} status is now: NodeNotReady`,
    );
    for (const pod of this.podsOn(name)) {
      this.store.update(
        'pods',
        pod.metadata.namespace,
        pod.metadata.name,
        d => {
          const ready = readyCondition(d);
          if (ready?.status !== 'True') return;
          ready.status = 'False';
          ready.lastTransitionTime = now;
        },
      );
      this.events.record(
        SOURCE,
        pod,
        'Warning',
        'NodeNotReady',
        'Node is not ready',
      );
    }
  }

  private setTaints(node: KubeObject, key: string | undefined) {
    const { name } = node.metadata;
    const now = this.clock.now();
    const since = timestamps.seconds(this.lostAt.get(name) ?? now);
    if (!key && !node.spec.taints) return;
    const effects = this.isDisrupted
      ? ['NoSchedule']
      : ['NoSchedule', 'NoExecute'];
    this.store.update('nodes', undefined, name, draft => {
      const before: any[] = draft.spec.taints ?? [];
      const kept = before.filter(
        taint =>
          ![UNREACHABLE, NOT_READY].includes(taint.key) ||
          (taint.key === key && effects.includes(taint.effect)),
      );
      const wanted = key
        ? effects.map(effect => ({ key, effect, timeAdded: since }))
        : [];
      const added = wanted.filter(
        taint =>
          !kept.some(
            other => other.key === taint.key && other.effect === taint.effect,
          ),
      );
      const taints = [...kept, ...added];
      if (taints.length > 0) draft.spec.taints = taints;
      else delete draft.spec.taints;
    });
  }

  private evict() {
    const now = this.clock.now();
    const noticed = new Map<string, number>();
    for (const node of this.store.list('nodes')) {
      const { name } = node.metadata;
      for (const taint of node.spec.taints ?? []) {
        if (taint.effect !== 'NoExecute') continue;
        const key = `${name} ${taint.key}`;
        const since = taint.timeAdded
          ? Date.parse(taint.timeAdded)
          : (this.noticed.get(key) ?? now);
        noticed.set(key, since);
        for (const pod of this.podsOn(name)) {
          if (now >= evictionTime(pod, taint, since)) this.deletePod(pod);
        }
      }
    }
    this.noticed = noticed;
  }

  private deletePod(pod: KubeObject) {
    const { namespace, name, uid } = pod.metadata;
    if (pod.metadata.deletionTimestamp) return;
    this.events.record(
      { component: 'taint-eviction-controller' },
      pod,
      'Normal',
      'TaintManagerEviction',
      `Marking for deletion Pod ${namespace}/${name}`,
    );
    this.store.delete('pods', namespace, name, { preconditions: { uid } });
  }

  private podsOn(node: string): KubeObject[] {
    return this.store.list('pods').filter(({ spec }) => spec.nodeName === node);
  }
}

function isReady(node: KubeObject): boolean {
  return readyCondition(node)?.status === 'True';
}

/** When a pod no longer tolerates a taint, milliseconds since the epoch. */
function evictionTime(pod: KubeObject, taint: any, since: number): number {
  const toleration = (pod.spec.tolerations ?? []).find(
    ({ key, effect, operator, value }: any) =>
      (!key || key === taint.key) &&
      (!effect || effect === taint.effect) &&
      (operator === 'Exists' || (value ?? '') === (taint.value ?? '')),
  );
  if (!toleration) return since;
  return toleration.tolerationSeconds === undefined
    ? Infinity
    : since + toleration.tolerationSeconds * 1000;
}
