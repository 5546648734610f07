import {
  DryRunRequest,
  DryRunResult,
  isPolicyDenial,
  ObjectMetadata,
  QuotaFacts,
  RepairPlan,
} from '../../../common';

/** A write that a step declares, and what it means for a source that applies its object. */
export interface DeclaredWrite {
  request: Pick<DryRunRequest, 'verb' | 'name'> & {
    resource: DryRunRequest['resource'] | 'configmaps' | 'secrets';
  };
  /** Set if it only resembles a write that cannot be dry-run: what follows if that write is rejected too. */
  standsInFor?: string;
  /** The sources that can stay active during it. `gitops` excludes operators. Default: none. */
  toleratedBy?: 'all' | 'gitops';
  /** What to change in the source afterwards. It continues a sentence that names the source. */
  inSource?: string;
  /** For a PVC: what to do before, or instead of, the write. */
  precaution?: string;
  /** For a PVC that may be lost: the saved metadata with which it returns. */
  metadata?: Partial<ObjectMetadata>;
}

/** A write that a plan causes, and that can be dry-run. */
export interface PlannedWrite extends DeclaredWrite {
  request: DryRunRequest;
  /** What the run sends instead if the object of `request` does not exist. */
  fallback?: DryRunRequest;
  /** Set if a controller of Kubernetes sends it, under another identity than the dry run's. */
  isByController?: true;
  /** Set if the object gets `statefulApps.defaultLabels` and `defaultAnnotations`. */
  hasDefaults?: true;
  /** Set if the run does not depend on it: what follows if it is rejected. */
  ifRejected?: string;
  /** Set if the object does not exist until an earlier step has created it. */
  isLater?: true;
  /** Set if only a rollback sends it. */
  isRollback?: true;
  /** Set if an earlier step may create the pod's ServiceAccount. */
  createsAccount?: true;
  /** How many such objects each take the quota of a predecessor that is deleted first. */
  replaces?: number;
  /** What it permanently adds to the namespace's usage, by quota key. */
  growth?: Record<string, number>;
  /** For a replica's pod: the pods and containers that it replaces, unless the plan itself changes their limit. */
  predecessors?: Array<{
    pod: string;
    /** Absent for the limit of the pod itself. */
    container?: string;
    memoryLimitBytes?: number;
  }>;
}

/** A write that the repair credential cannot dry-run. */
export type UntriedWrite = DeclaredWrite & { isUntried: true };

/** Stands for the ID of a run, which exists only after the approval. */
export const DRY_RUN_ID = 'dry-run';

/** Stands for the name of a PersistentVolume that has yet to be provisioned. */
export const NEW_VOLUME = '(new)';

export function untriedPatch(
  resource: DeclaredWrite['request']['resource'],
  name: string,
  inSource?: string,
): UntriedWrite {
  return {
    request: { verb: 'patch', resource, name },
    inSource,
    isUntried: true,
  };
}

/**
 * A write of a retry, a rollback or a cleanup, or one whose object is not known yet.
 * It is not dry-run, and the step's other writes state what matters to a source.
 */
export function incidental(
  verb: DryRunRequest['verb'],
  resource: DryRunRequest['resource'],
  name: string,
): UntriedWrite {
  return {
    request: { verb, resource, name },
    toleratedBy: 'all',
    isUntried: true,
  };
}

/** The API server's answers to the writes of a plan. */
export interface DryRuns {
  answers: Array<{ write: PlannedWrite; result: DryRunResult }>;
  /** Absent if no write needs them, or if they cannot be listed. */
  quotas?: QuotaFacts[];
  /** `statefulApps.senderOnlyPolicies`. */
  senderOnlyPolicies?: readonly string[];
  /** What a rollback changes in the pod template. */
  changes?: RepairPlan['changes'];
  /** Why no write could be dry-run. */
  failure?: string;
}

/** Failures that say nothing about the write, and may be gone at the next attempt. */
const UNANSWERED = [
  'timeout',
  'unreachable',
  'server-error',
  'unauthorized',
  'throttled',
];

/** The first error that left a dry run without an answer. */
export function whyUnanswered({
  failure,
  answers,
}: DryRuns): string | undefined {
  return (
    failure ??
    answers
      .flatMap(it => it.result.error ?? [])
      .find(
        it =>
          UNANSWERED.includes(it.reason) &&
          !isPolicyDenial(it.message) &&
          !it.message.includes('disruption budget'),
      )?.message
  );
}

const KINDS: Record<DryRunRequest['resource'], string> = {
  pods: 'pod',
  services: 'Service',
  leases: 'Lease',
  statefulsets: 'StatefulSet',
  persistentvolumeclaims: 'PVC',
  persistentvolumes: 'PersistentVolume',
  volumesnapshots: 'VolumeSnapshot',
};

const NOUNS: Record<DryRunRequest['verb'], string> = {
  create: 'creation',
  patch: 'change',
  delete: 'deletion',
  evict: 'eviction',
};

/** For example, `the creation of pod consul-rescue`. */
export function describeWrite({ request }: PlannedWrite): string {
  return `the ${NOUNS[request.verb]} of ${KINDS[request.resource]} ${request.name}`;
}

/** The request that creates a manifest. */
export function creationOf(
  resource: DryRunRequest['resource'],
  body: object,
): DryRunRequest {
  const { name } = (body as { metadata: { name: string } }).metadata;
  return { verb: 'create', resource, name, body };
}
