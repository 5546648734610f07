import {
  checkQuantity,
  ClaimFacts,
  didYouMean,
  GuardResult,
  isEbsVolume,
  listFirst,
  listNames,
  normalizeQuantity,
  parseQuantity,
  RepairRisk,
  RepairStep,
  shellCommand,
  sizeText,
} from '../../../common';
import { isLive } from '../../../status/contextQueries';
import { describeSource } from '../../../status/source/describeSource';
import { sourceOfClaim } from '../../../status/source/findSource';
import {
  conditionOf,
  isResizeDeferred,
} from '../../../status/volumes/explainResize';
import {
  definePlanner,
  OperationCase,
  OperationResult,
} from '../../facts/OperationCase';
import { createRisk } from '../../judge/riskRules';
import { expansionPatch, patchCommand } from '../../steps/writes/requests';
import {
  blockingSnapshotNotes,
  storageGuard,
  unreadGuard,
} from '../shared/claimGuards';
import { FIXED_SOURCES } from '../shared/claimSizes';
import { adviseAlignment } from './adviseAlignment';

/** The names of the replicas' PVCs, by the template or pod volume that they come from. */
function claimsByVolume({ context }: OperationCase): Map<string, string[]> {
  const { set, slots } = context;
  const replicas = slots.filter(({ role }) => role === 'replica');
  return new Map([
    ...set.templateVolumes.flatMap(({ name, source, claimName }) =>
      source === 'persistentVolumeClaim' && claimName
        ? [[name, [claimName]] as [string, string[]]]
        : [],
    ),
    ...set.claimTemplates.map(({ name }): [string, string[]] => [
      name,
      replicas.map(slot => `${name}-${slot.name}`),
    ]),
  ]);
}

/** @returns the names of the PVCs to expand, or a failed precheck. */
function selectClaims(
  subject: OperationCase,
  template: string | undefined,
): string[] | GuardResult {
  const { set } = subject.context;
  const volumes = claimsByVolume(subject);
  const refuse = (why: string) => storageGuard(subject, 'fail', why);
  if (volumes.size === 0) {
    const next = subject.consul
      ? ' Select Move Consul onto PVCs to give it some.'
      : '';
    return {
      ...refuse(`${set.name} has no PVCs.${next}`),
      ...(next && { next: [{ repair: 'add-storage', size: '1Gi' }] }),
    };
  }
  const all = [...volumes.keys()];
  if (template !== undefined) {
    const hint = didYouMean(template, all) || ` It has ${listNames(all)}.`;
    return (
      volumes.get(template) ??
      refuse(`${set.name} has no PVC template ${template}.${hint}`)
    );
  }
  const templates = set.claimTemplates.map(({ name }) => name);
  const [only, ...others] = templates.length > 0 ? templates : all;
  return others.length === 0
    ? volumes.get(only)!
    : refuse(
        `${set.name} has several PVC templates: ${listNames(all)}. Name one as template.`,
      );
}

/** A StorageClass can allow expansion although nothing performs it, and the request cannot be lowered again. */
function driverGuard(
  subject: OperationCase,
  claims: ClaimFacts[],
): GuardResult | undefined {
  const views = subject.view.identities.flatMap(({ volumes }) => volumes);
  for (const { name, volumeName = '' } of claims) {
    if (views.some(it => it.claim?.name === name && it.sharedDisk)) {
      return storageGuard(
        subject,
        'fail',
        `PVC ${name} is a directory on a shared disk, so a larger request adds no space, and cannot be reverted. Free space on that disk, or enlarge it.`,
      );
    }
    const { source = '' } =
      subject.context.persistentVolumes.get(volumeName) ?? {};
    if (FIXED_SOURCES.has(source)) {
      return storageGuard(
        subject,
        'fail',
        `No driver expands the ${source} volume of PVC ${name}, and the request could not be reverted. Enlarge the disk or share behind it, or copy the data to a new, larger PVC.`,
      );
    }
  }
  return undefined;
}

function classGuard(subject: OperationCase, claims: ClaimFacts[]): GuardResult {
  const { context } = subject;
  const command = 'kubectl get storageclass';
  const copy = 'To get more space, copy the data to a new, larger PVC.';
  const names = new Set<string>();
  for (const { name, storageClassName } of claims) {
    if (!storageClassName) {
      const sentence = `PVC ${name} has no StorageClass, so it cannot be expanded. ${copy}`;
      return storageGuard(subject, 'fail', sentence);
    }
    names.add(storageClassName);
  }
  const classes = `StorageClass ${listNames([...names])}`;
  // Tenants often cannot read StorageClasses, and a refused request changes nothing.
  if (!isLive(context, 'storageclasses')) {
    const sentence = `${classes} cannot be read. Kubernetes refuses the request unless it allows expansion.`;
    return storageGuard(subject, 'pass', sentence, command);
  }
  for (const name of names) {
    const found = context.inputs.storageClasses.find(it => it.name === name);
    if (found?.allowVolumeExpansion) continue;
    const sentence = found
      ? `StorageClass ${name} does not allow expansion. A cluster administrator can set allowVolumeExpansion if its driver supports that.`
      : `StorageClass ${name} no longer exists, so its PVCs cannot be expanded.`;
    return storageGuard(subject, 'fail', `${sentence} ${copy}`, command);
  }
  return storageGuard(subject, 'pass', `${classes} allows expansion.`, command);
}

function expandSteps(claims: ClaimFacts[], size: string): RepairStep[] {
  const [{ namespace }] = claims;
  const names = claims.map(({ name }) => name);
  const patches = names.map(name => expansionPatch(name, size));
  return [
    {
      sentence: `Request ${size} for PVC ${listNames(names)}. A volume cannot be shrunk again.`,
      commands: [patchCommand(patches, namespace)],
      expects: 'Each PVC is patched.',
      action: {
        type: 'expand-claims',
        claims: claims.map(({ name, uid }) => ({ claim: name, claimUid: uid })),
        size,
      },
    },
    {
      sentence: `Wait until each volume has ${size}.`,
      commands: [shellCommand`kubectl -n ${namespace} get pvc ${names}`],
      expects: `CAPACITY is at least ${size}, usually within two minutes. If a PVC keeps the condition FileSystemResizePending for longer, restart its pod.`,
      action: { type: 'await', until: 'expanded' },
    },
  ];
}

/** A PVC that the pod template names has a manifest of its own, and Kubernetes rejects its old size afterwards. */
function manifestTasks(
  { context: { set } }: OperationCase,
  claims: ClaimFacts[],
  size: string,
): string[] {
  return claims.flatMap(claim => {
    const { name } = claim;
    const source = sourceOfClaim(set, claim);
    if (!source && set.templateVolumes.every(it => it.claimName !== name))
      return [];
    const where =
      source && !source.isInferred ? describeSource(source) : 'its manifest';
    return `Set the size of PVC ${name} to ${size} in ${where} too. Otherwise the next sync or apply fails, because a PVC cannot shrink.`;
  });
}

/** Whether the PVCs become larger than their template. */
function outgrowTemplate(
  { context }: OperationCase,
  claims: string[],
  bytes: number,
): boolean {
  const { name, startOrdinal, claimTemplates } = context.set;
  const template = claimTemplates.find(it =>
    claims.includes(`${it.name}-${name}-${startOrdinal}`),
  );
  return template !== undefined && (template.requestedBytes ?? 0) < bytes;
}

/** A user with a source would next change the size there, so the plan says what that causes. */
function templateNote({ context, source }: OperationCase): string {
  return ` That completes the expansion. The PVC template is immutable, so only a later PVC that is created without an operation gets the old size.${source ? ` ${adviseAlignment(context)}` : ''}`;
}

/** An operator may recreate the StatefulSet only while a PVC is smaller, and otherwise fail on the immutable template. */
function operatorRisks(
  { context: { set } }: OperationCase,
  size: string,
): RepairRisk[] {
  if (!set.owner) return [];
  const { kind, name } = set.owner;
  return [
    createRisk('OperatorBypassed', {
      sentence: `If the operator of ${kind} ${name} documents that it can expand volumes, set ${size} there instead of running this operation. Once the PVCs have grown, the operator may reject that size, and then apply no further change to the StatefulSet.`,
    }),
  ];
}

/** A first step that is too small can leave a full disk stuck for hours. */
function limitNotes(
  { context }: OperationCase,
  claims: ClaimFacts[],
): string[] {
  const isEbs = claims.some(({ volumeName = '' }) => {
    const volume = context.persistentVolumes.get(volumeName);
    return volume && isEbsVolume(volume);
  });
  return isEbs
    ? [
        'Choose a size that lasts. EBS refuses another change until this one has completed, which can take hours, and allows four in 24 hours.',
      ]
    : [];
}

/**
 * Grows the replicas' PVCs. It changes neither pods nor the StatefulSet, so it
 * also runs on a broken app and during a GitOps sync.
 */
function planExpandVolumes(
  subject: OperationCase,
  request: { size: string; template?: string },
): OperationResult {
  const { context } = subject;
  const refuse = (why: string) => storageGuard(subject, 'fail', why);
  const size = normalizeQuantity(request.size);
  const invalid = checkQuantity(size, 'bytes');
  if (invalid) return refuse(invalid);
  const bytes = parseQuantity(size)!;
  const names =
    unreadGuard(subject, 'persistentvolumeclaims') ??
    selectClaims(subject, request.template);
  if ('guard' in names) return names;

  const bound = names
    .flatMap(name => context.claims.get(name) ?? [])
    .filter(claim => claim.phase === 'Bound' && !claim.deletionTimestamp);
  if (bound.length === 0) {
    return refuse('No replica has a bound PVC, so there is nothing to expand.');
  }
  const smaller = bound.filter(({ actualBytes = 0 }) => actualBytes < bytes);
  if (smaller.length === 0) {
    const least = Math.min(...bound.map(it => it.actualBytes ?? 0));
    return {
      isUnchanged: true,
      ...refuse(
        `Every PVC already has at least ${sizeText(least)}, and a volume cannot be shrunk. Choose a larger size.`,
      ),
    };
  }
  for (const claim of smaller) {
    const { name, requestedBytes = 0 } = claim;
    const failure = resizeFailure(claim);
    if (failure && bytes >= requestedBytes) {
      return refuse(
        `PVC ${name} cannot grow to ${sizeText(requestedBytes)}: ${failure} Choose a smaller size.`,
      );
    }
    if (
      !failure &&
      bytes < requestedBytes &&
      claim.resize?.status?.startsWith('Node')
    ) {
      return refuse(
        `The volume of PVC ${name} has already grown to ${sizeText(requestedBytes)}, and only its file system is pending. Choose at least that size.`,
      );
    }
  }

  const skipped = names.filter(name => !bound.some(it => it.name === name));
  const isOutgrown = outgrowTemplate(subject, names, bytes);
  const byClass = classGuard(subject, smaller);
  return {
    guards: [
      (byClass.outcome === 'pass' && driverGuard(subject, smaller)) || byClass,
    ],
    why: `The volumes grow under their running pods if the storage driver supports that.${isOutgrown ? templateNote(subject) : ''}`,
    risks: isOutgrown ? operatorRisks(subject, size) : [],
    followUp: manifestTasks(subject, smaller, size),
    notes: [
      ...blockingSnapshotNotes(subject, smaller, 'expand'),
      ...limitNotes(subject, smaller),
    ],
    untouched: [
      'the StatefulSet and its pods',
      ...(skipped.length > 0
        ? [`PVC ${listNames(skipped)}, which is not bound or is being deleted`]
        : []),
    ],
    steps: () => expandSteps(smaller, size),
  };
}

export const expandVolumesPlanner = definePlanner('expand-volumes', {
  needs: [],
  activity: 'Expanding the volumes',
  plan: planExpandVolumes,
  result: ({ plan }, { size }) => {
    const [expansion] = plan.steps.flatMap(({ action }) =>
      action?.type === 'expand-claims' ? [action] : [],
    );
    if (!expansion) return `The expansion to ${size} has finished.`;
    const claims = listFirst(expansion.claims.map(it => it.claim));
    return `Expanded PVC ${claims} to ${size}.`;
  },
});

/** The driver's message, as a sentence, if it has given up on a resize. */
export function resizeFailure(claim: ClaimFacts): string | undefined {
  const status = claim.resize?.status;
  if (!status?.endsWith('Infeasible') && !status?.endsWith('Failed')) {
    return undefined;
  }
  const { message = status } =
    conditionOf(claim, 'ControllerResizeError') ??
    conditionOf(claim, 'NodeResizeError') ??
    {};
  return isResizeDeferred(message) ? undefined : `“${message}”.`;
}
