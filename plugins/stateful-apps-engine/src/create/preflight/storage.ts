import {
  defaultStorageClass,
  isOurs,
  parseQuantity,
  PersistenceOptions,
  PreflightFinding,
  StorageClassFacts,
} from '../../common';
import { isNotTerminating, statefulSetExists } from './existingObjects';
import { PreflightFacts } from './PreflightFacts';

const check = 'storage';

type Claim = Extract<PersistenceOptions, { type: 'claim' }>;

function describe(found: StorageClassFacts): string {
  const binding =
    found.bindingMode === 'WaitForFirstConsumer'
      ? 'a volume is provisioned where the pod is scheduled'
      : 'a volume is provisioned immediately and determines where the pod runs';
  const reclaim =
    found.reclaimPolicy === 'Delete'
      ? 'it is deleted with its PVC'
      : 'it is kept when its PVC is deleted';
  return `StorageClass ${found.name}${found.isDefault ? ' (default)' : ''} exists: ${binding} (${found.bindingMode}), and ${reclaim} (${found.reclaimPolicy}).`;
}

const MIN_HYPERDISK_BYTES = 4 * 2 ** 30;

/** Why a StorageClass that exists may still provision nothing. */
function classWarning(
  { size }: Claim,
  { name, provisioner, isHyperdisk }: StorageClassFacts,
): Pick<PreflightFinding, 'sentence' | 'next'> | undefined {
  if (provisioner === 'kubernetes.io/aws-ebs')
    return {
      sentence: `StorageClass ${name} (${provisioner}) requires the Amazon EBS CSI driver add-on, which EKS does not install by default. Without it, the PVCs stay Pending.`,
      next: 'Check that the add-on is installed. With EKS Auto Mode, choose a StorageClass of ebs.csi.eks.amazonaws.com instead.',
    };
  return isHyperdisk && (parseQuantity(size) ?? Infinity) < MIN_HYPERDISK_BYTES
    ? {
        sentence: `StorageClass ${name} provisions Hyperdisks, which cannot be smaller than 4Gi. PVCs of ${size} would stay Pending.`,
        next: 'Request at least 4Gi, or choose another StorageClass.',
      }
    : undefined;
}

function classFinding(
  claim: Claim,
  classes: StorageClassFacts[],
): PreflightFinding {
  const found =
    claim.storageClass === undefined
      ? defaultStorageClass(classes)
      : classes.find(({ name }) => name === claim.storageClass);
  const warning = found && classWarning(claim, found);
  if (warning) return { check, level: 'warning', ...warning };
  if (found) return { check, level: 'pass', sentence: describe(found) };
  const names = classes.map(({ name }) => name).join(', ');
  const next = names
    ? `Choose one of ${names}, or create the app without PVCs.`
    : 'The cluster has no StorageClass. Install a storage provisioner, or create the app without PVCs; its data is then lost with the pod.';
  return {
    check,
    level: 'refusal',
    sentence:
      claim.storageClass === undefined
        ? 'There is no default StorageClass, so the PVCs would stay Pending.'
        : `There is no StorageClass ${claim.storageClass}, so the PVCs would stay Pending.`,
    next,
  };
}

function withoutClaim(
  kind: string,
  type: 'none' | 'emptyDir',
): PreflightFinding {
  if (kind === 'nginx') {
    return {
      check,
      level: 'pass',
      sentence:
        'Pages are stored in an emptyDir. Changes are lost with the pod, and a new pod starts with the original pages.',
    };
  }
  return {
    check,
    level: 'warning',
    sentence:
      type === 'none'
        ? 'There is no volume, so a server’s data is lost with its container. Losing all servers at once loses all data.'
        : 'A server’s data is in an emptyDir and is lost with its pod. Losing all pods at once loses all data.',
    next: 'Use PVCs to keep the data, or schedule backups.',
  };
}

/**
 * PVCs left by a deleted app. A new StatefulSet mounts any PVC with a matching
 * name.
 */
function leftovers(facts: PreflightFacts): PreflightFinding[] {
  const { request, claims } = facts;
  const { ref, options } = request;
  if (statefulSetExists(facts) || !claims) return [];
  if (!claims.known) {
    return [
      {
        check,
        level: 'unknown',
        sentence: `Cannot check for existing PVCs with the app's names: ${claims.message}`,
        next: 'A new StatefulSet reuses such PVCs and their data.',
      },
    ];
  }
  const volume = options.kind === 'consul' ? 'data' : 'html';
  const count = options.kind === 'consul' ? options.servers : options.replicas;
  const expected = new Set(
    Array.from({ length: count }, (_, n) => `${volume}-${ref.name}-${n}`),
  );
  const found = claims.items
    .filter(isNotTerminating)
    .filter(({ name }) => expected.has(name))
    .sort((a, b) => a.name.localeCompare(b.name));
  const namesOf = (ours: boolean) =>
    found
      .filter(
        ({ labels }) => isOurs({ metadata: { labels } }, ref.name) === ours,
      )
      .map(({ name }) => name)
      .join(', ');
  const foreign = namesOf(false);
  const left = namesOf(true);
  const findings: PreflightFinding[] = [];
  if (foreign) {
    findings.push({
      check,
      level: 'refusal',
      sentence: `The app would mount existing PVCs that were not created for it: ${foreign}.`,
      next: 'Choose another name for the app, or remove these PVCs.',
    });
  }
  if (left) {
    findings.push({
      check,
      level: 'warning',
      sentence: `Existing PVCs will be reused with their data: ${left}.`,
      next: 'Delete them first if the app should start empty.',
    });
  }
  return findings;
}

export function storageFindings(facts: PreflightFacts): PreflightFinding[] {
  const { request, storageClasses } = facts;
  const { options } = request;
  const volume =
    options.kind === 'consul' ? options.persistence : options.volume;
  if (volume.type !== 'claim') return [withoutClaim(options.kind, volume.type)];
  if (storageClasses.known) {
    return [classFinding(volume, storageClasses.items), ...leftovers(facts)];
  }
  return [
    {
      check,
      level: 'unknown',
      sentence: `Cannot check whether the StorageClass exists: ${storageClasses.message}`,
      next: 'Without it, the PVCs and their pods stay Pending.',
    },
    ...leftovers(facts),
  ];
}
