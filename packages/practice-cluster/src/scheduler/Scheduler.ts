import { between } from '../clock/between';
import { timestamps } from '../clock/timestamps';
import { keyOf } from '../controllers/keyOf';
import { splitKey } from '../controllers/splitKey';
import { storageNames } from '../controllers/storage/storageNames';
import { claimNameOf } from '../machinery/claimNameOf';
import { EventRecorder } from '../machinery/EventRecorder';
import { Clock, KubeObject, ObjectStore, Random } from '../types';
import { chooseNode } from './chooseNode';
import { explainPodRefusal } from './explainPodRefusal';
import { explainRefusals } from './explainRefusals';
import { filterNode } from './filterNode';
import { NodeRefusal, SchedulingFacts } from './SchedulingFacts';

const SOURCE = { component: 'default-scheduler' };
const CYCLE_MS = [8, 25] as const;
/** An unschedulable pod is retried on every change, and at least this often. */
const RETRY_MS = 5 * 60_000;
const MIN_RETRY_MS = 1_000;
/** How long a volume may take. */
const BIND_TIMEOUT_MS = 600_000;
const CLAIMS = 'persistentvolumeclaims';

/**
 * Gives each pod a node, and each PVC that waits for its first consumer the
 * same one.
 */
export class Scheduler {
  private readonly waiting = new Set<string>();
  /** Pods whose PVCs are being provisioned, with their node. */
  private readonly binding = new Map<string, { node: string; until: number }>();

  constructor(
    private readonly store: ObjectStore,
    private readonly clock: Clock,
    private readonly random: Random,
    private readonly events: EventRecorder,
  ) {}

  start(): void {
    this.store.subscribe(({ type, object, previous }, resource) => {
      const isPod = resource === 'pods';
      if (isPod && isPending(object) && type === 'ADDED') {
        this.later(keyOf(object));
      } else if (this.mayHelp(resource, type)) {
        this.retryAll();
      } else if (isPod && object.spec.nodeName && !previous?.spec.nodeName) {
        this.retryAll(looksForOthers);
      }
    });
    this.retryAll();
    this.retryFromTimeToTime();
  }

  private mayHelp(resource: string, type: string): boolean {
    if (resource === 'pods') return type === 'DELETED';
    if (resource === 'nodes') return true;
    return [CLAIMS, 'persistentvolumes', 'storageclasses'].includes(resource);
  }

  private retryFromTimeToTime() {
    this.clock.after(RETRY_MS, () => {
      this.retryAll();
      this.retryFromTimeToTime();
    });
  }

  private retryAll(isMeant: (pod: KubeObject) => boolean = () => true) {
    for (const pod of this.store.list('pods')) {
      if (isPending(pod) && isMeant(pod)) this.later(keyOf(pod));
    }
  }

  private later(key: string) {
    if (this.waiting.has(key)) return;
    this.waiting.add(key);
    const [namespace, name] = splitKey(key);
    const tried = this.store
      .get('pods', namespace, name)
      ?.status?.conditions?.some(({ type }: any) => type === 'PodScheduled');
    const wait = tried ? MIN_RETRY_MS : between(this.random, ...CYCLE_MS);
    const soon = this.binding.has(key) ? CYCLE_MS[0] : wait;
    this.clock.after(soon, () => {
      this.waiting.delete(key);
      const pod = this.store.get('pods', namespace, name);
      if (pod && isPending(pod)) this.schedule(pod);
      else this.binding.delete(key);
    });
  }

  private schedule(pod: KubeObject) {
    const claims = this.claimsOf(pod);
    if (typeof claims === 'string') {
      const total = this.store.list('nodes').length;
      this.refuse(pod, explainPodRefusal(total, claims));
      return;
    }
    const facts = this.factsFor(pod, claims);
    const refusals: NodeRefusal[] = [];
    const fitting: KubeObject[] = [];
    for (const node of facts.nodes) {
      const refusal = filterNode(facts, node);
      if (refusal) refusals.push(refusal);
      else fitting.push(node);
    }
    if (fitting.length === 0) {
      this.releaseClaims(pod, claims);
      this.refuse(
        pod,
        facts.nodes.length === 0
          ? 'no nodes available to schedule pods'
          : explainRefusals(refusals),
      );
      return;
    }
    const promised = this.binding.get(keyOf(pod));
    const node =
      fitting.find(({ metadata }) => metadata.name === promised?.node) ??
      chooseNode(facts, fitting);
    if (this.provisionClaims(pod, claims, node)) this.bind(pod, node);
  }

  /** The pod's PVCs; a message if one is not ready for scheduling. */
  private claimsOf(pod: KubeObject): KubeObject[] | string {
    const claims: KubeObject[] = [];
    for (const volume of pod.spec.volumes ?? []) {
      const name = claimNameOf(pod, volume);
      if (!name) continue;
      const claim = this.store.get(CLAIMS, pod.metadata.namespace, name);
      if (!claim) return `persistentvolumeclaim "${name}" not found`;
      if (claim.metadata.deletionTimestamp) {
        return `persistentvolumeclaim "${name}" is being deleted`;
      }
      if (claim.status?.phase === 'Lost') {
        return `persistentvolumeclaim "${name}" bound to non-existent persistentvolume "${claim.spec.volumeName}"`;
      }
      if (claim.status?.phase !== 'Bound' && !this.waitsForConsumer(claim)) {
        return 'pod has unbound immediate PersistentVolumeClaims';
      }
      claims.push(claim);
    }
    return claims;
  }

  private waitsForConsumer(claim: KubeObject): boolean {
    const name = claim.spec.storageClassName;
    const storageClass =
      name && this.store.get('storageclasses', undefined, name);
    return storageClass?.volumeBindingMode === 'WaitForFirstConsumer';
  }

  private factsFor(pod: KubeObject, claims: KubeObject[]): SchedulingFacts {
    const nodes = this.store.list('nodes');
    return {
      pod,
      nodes,
      placed: this.placedBeside(pod),
      volumes: claims.flatMap(({ spec }) => {
        const volume =
          spec.volumeName &&
          this.store.get('persistentvolumes', undefined, spec.volumeName);
        return volume ? [volume] : [];
      }),
      selectedNode: this.binding.get(keyOf(pod))?.node,
    };
  }

  /** Pods that have a node, or are promised to one while their volumes are made. */
  private placedBeside(pod: KubeObject): KubeObject[] {
    return this.store.list('pods').flatMap(other => {
      if (['Succeeded', 'Failed'].includes(other.status?.phase)) return [];
      if (other.spec.nodeName) return [other];
      const promised = this.binding.get(keyOf(other));
      if (!promised || other.metadata.uid === pod.metadata.uid) return [];
      return [{ ...other, spec: { ...other.spec, nodeName: promised.node } }];
    });
  }

  /** True once every PVC is bound. */
  private provisionClaims(
    pod: KubeObject,
    claims: KubeObject[],
    node: KubeObject,
  ): boolean {
    const unbound = claims.filter(({ status }) => status?.phase !== 'Bound');
    if (unbound.length === 0) return true;
    const key = keyOf(pod);
    const now = this.clock.now();
    const { name } = node.metadata;
    const promise = this.binding.get(key);
    if (promise && now >= promise.until) {
      this.releaseClaims(pod, claims);
      this.refuse(
        pod,
        'running PreBind plugin "VolumeBinding": binding volumes: context deadline exceeded',
      );
      return false;
    }
    this.binding.set(
      key,
      promise ?? { node: name, until: now + BIND_TIMEOUT_MS },
    );
    for (const claim of unbound) {
      this.store.update(
        CLAIMS,
        claim.metadata.namespace,
        claim.metadata.name,
        draft => {
          draft.metadata.annotations = {
            ...draft.metadata.annotations,
            [storageNames.selectedNode]: name,
          };
        },
      );
    }
    return false;
  }

  private releaseClaims(pod: KubeObject, claims: KubeObject[]) {
    if (!this.binding.delete(keyOf(pod))) return;
    for (const { metadata, status } of claims) {
      if (status?.phase === 'Bound') continue;
      this.store.update(CLAIMS, metadata.namespace, metadata.name, draft => {
        delete draft.metadata.annotations?.[storageNames.selectedNode];
      });
    }
  }

  private bind(pod: KubeObject, node: KubeObject) {
    const { namespace, name } = pod.metadata;
    this.binding.delete(keyOf(pod));
    const time = timestamps.seconds(this.clock.now());
    this.store.update('pods', namespace, name, draft => {
      draft.spec.nodeName = node.metadata.name;
      draft.status = {
        ...draft.status,
        conditions: [
          ...(draft.status?.conditions ?? []).filter(
            ({ type }: any) => type !== 'PodScheduled',
          ),
          {
            type: 'PodScheduled',
            status: 'True',
            lastProbeTime: null,
            lastTransitionTime: time,
          },
        ],
      };
    });
    this.events.record(
      SOURCE,
      pod,
      'Normal',
      'Scheduled',
      `Successfully assigned ${namespace}/${name} to ${node.metadata.name}`,
    );
  }

  private refuse(pod: KubeObject, message: string) {
    const { namespace, name } = pod.metadata;
    const before = pod.status?.conditions?.find(
      ({ type }: any) => type === 'PodScheduled',
    );
    // Does not rewrite an unchanged condition on every retry.
    if (before?.status === 'False' && before.message === message) return;
    const time = timestamps.seconds(this.clock.now());
    this.store.update('pods', namespace, name, draft => {
      draft.status = {
        ...draft.status,
        phase: 'Pending',
        conditions: [
          {
            type: 'PodScheduled',
            status: 'False',
            reason: 'Unschedulable',
            message,
            lastProbeTime: null,
            lastTransitionTime: before?.lastTransitionTime ?? time,
          },
        ],
      };
    });
    this.events.record(SOURCE, pod, 'Warning', 'FailedScheduling', message);
  }
}

function isPending(pod: KubeObject): boolean {
  return (
    !pod.spec.nodeName &&
    !pod.metadata.deletionTimestamp &&
    (pod.spec.schedulerName ?? 'default-scheduler') === 'default-scheduler'
  );
}

/**
 * Whether placing other pods, and not only deleting them, can make this pod
 * schedulable.
 */
function looksForOthers({ spec }: KubeObject): boolean {
  return Boolean(spec.affinity?.podAffinity || spec.topologySpreadConstraints);
}
