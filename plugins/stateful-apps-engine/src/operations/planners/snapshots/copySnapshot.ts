import {
  copyPodName,
  createCommand,
  GuardResult,
  listFirst,
  listNames,
  repositoryOf,
  shellCommand,
  StatefulSetFacts,
} from '../../../common';
import { identityAt } from '../../../status/contextQueries';
import {
  enterCopyCommand,
  snapshotCopyView,
} from '../../../status/volumes/snapshotCopy';
import {
  describeForeignOrigin,
  replicaOfClaim,
} from '../../../status/volumes/snapshots';
import {
  definePlanner,
  OperationCase,
  OperationResult,
} from '../../facts/OperationCase';
import { ephemeralClaims } from '../../steps/objects/ephemeralClaims';
import { storageGuard, unreadGuard } from '../shared/claimGuards';
import { CopyParts, copyPod } from './copyPod';
import { knownSnapshots, replicaClaims } from './replicaClaims';
import {
  noSuchSnapshot,
  restoreSources,
  RestoreTarget,
  storageClassOf,
  whyUnusable,
} from './restoreSources';

const UNTOUCHED = ['the StatefulSet, its pods and its PVCs', 'the snapshots'];

/** The official images of etcd and NATS have only their own programs, and an unknown image may too. */
function mayLackSleep({ app, workload }: StatefulSetFacts): boolean {
  const name = workload?.image?.name ?? app.provider?.id;
  return app.kind !== 'web' && (!name || /^(etcd|nats)$/i.test(name));
}

/** The first container that mounts the data, with the image that its copy runs. */
function containerOf(
  { context: { set, inputs }, facts }: OperationCase<'copyImage'>,
  targets: readonly RestoreTarget[],
): CopyParts['container'] | undefined {
  const running = targets[0].slot.pod?.containers.filter(it => !it.init);
  const { containers = running ?? [] } =
    inputs.controllerRevisions.find(
      it => it.name === set.status.updateRevision,
    ) ?? {};
  const mounting = containers.filter(({ name }) =>
    set.templateMounts.some(
      it => it.container === name && targets.some(t => t.volume === it.volume),
    ),
  );
  const found =
    mounting.find(it => it.name === set.app.data?.container) ??
    mounting[0] ??
    containers[0];
  // The present image can be what broke the app, and may not read the older files.
  const { images, revision } = targets[0].source.snapshot ?? {};
  const wrote =
    images?.[found?.name] ??
    inputs.controllerRevisions
      .find(it => it.name === revision)
      ?.containers?.find(it => it.name === found?.name)?.image;
  // The gateway allows only the app's own repository.
  const isAllowed =
    wrote && found && repositoryOf(wrote) === repositoryOf(found.image);
  const image =
    (mayLackSleep(set) && facts.copyImage) ||
    (isAllowed ? wrote : found?.image);
  return found && image ? { name: found.name, image } : undefined;
}

/** Pairs the PVCs of one replica, by default the first in the set, with their snapshots. */
function chooseParts(
  subject: OperationCase<'copyImage'>,
  request: { snapshot: string; ordinal?: number },
): (CopyParts & { lacking: string[] }) | GuardResult {
  const { context } = subject;
  const { set } = context;
  const { snapshot } = request;
  const refuse = (why: string) => storageGuard(subject, 'fail', why);
  const all = restoreSources(context).filter(it => it.snapshot);
  const single = all.find(it => it.name === snapshot);
  const sources = single ? [single] : all.filter(it => it.set === snapshot);
  if (sources.length === 0) return noSuchSnapshot(subject, snapshot);
  const ordinals = [
    ...new Set(sources.map(it => replicaOfClaim(set, it.claim))),
  ].sort((a, b) => a - b);
  const { ordinal = ordinals[0] } = request;
  const claims = replicaClaims(context, [identityAt(context, ordinal)]);
  const targets = claims.flatMap(claim => {
    const source = sources.find(it => it.claim === claim.name);
    return source ? { ...claim, source } : [];
  });
  if (!ordinals.includes(ordinal) || targets.length === 0)
    return refuse(
      `${snapshot} has no data that ${set.name}-${ordinal} writes. It has PVC ${listFirst(sources.map(it => it.claim))}.`,
    );
  const unusable = targets.map(it => whyUnusable(context, it)).find(Boolean);
  if (unusable) return refuse(unusable);
  const container = containerOf(subject, targets);
  if (!container)
    return storageGuard(
      subject,
      'unknown',
      `The image of ${set.name} is unknown, because its ControllerRevision has not been read.`,
    );
  const lacking = claims.flatMap(({ name }) =>
    targets.some(it => it.name === name) ? [] : name,
  );
  return { snapshot, ordinal, targets, container, lacking };
}

function planCopySnapshot(
  subject: OperationCase<'copyImage'>,
  request: { snapshot: string; ordinal?: number },
): OperationResult {
  const { context } = subject;
  const { set } = context;
  const refuse = (why: string) => storageGuard(subject, 'fail', why);
  if (set.app.kind === 'consul')
    return refuse(
      "Consul's volumes are not copied. Compare or test one of its backups instead.",
    );
  const known = knownSnapshots(subject);
  if ('guard' in known) return known;
  const unread =
    unreadGuard(subject, 'persistentvolumeclaims') ??
    unreadGuard(subject, 'storageclasses');
  if (unread) return unread;
  const parts = chooseParts(subject, request);
  if ('guard' in parts) return parts;
  const existing = snapshotCopyView(context);
  if (existing?.state === 'deleting')
    return refuse(`Wait until the earlier pod ${existing.pod} is gone.`);
  if (existing)
    return {
      ...refuse(
        `${set.name} has a copy already, of ${existing.snapshot}. Delete the copy first.`,
      ),
      next: [{ repair: 'delete-copy' }],
    };
  const { snapshot, ordinal, targets, container, lacking } = parts;
  const manifest = copyPod(context, parts);
  const pod = manifest.metadata.name;
  const paths = manifest.spec.containers[0].volumeMounts!.flatMap(it =>
    targets.some(({ volume }) => volume === it.name) ? it.mountPath : [],
  );
  const claims = ephemeralClaims(manifest).map(it => it.metadata.name);
  const { takenAt } = targets[0].source;
  return {
    guards: [
      storageGuard(subject, 'pass', 'Each snapshot is ready to be restored.'),
    ],
    why: `Pod ${pod} gets the data of ${set.name}-${ordinal} from ${snapshot}${takenAt ? `, taken at ${takenAt}` : ''}. It is deleted after 24 hours.`,
    notes: [
      'Anyone who can exec in the namespace can read the copy. No Service selects it and it has no DNS, but a program that you start there can reach live pods by IP address.',
      lacking.length > 0 &&
        `The copy lacks PVC ${listNames(lacking)}, which ${snapshot} has no snapshot of.`,
      targets.some(
        it => storageClassOf(context, it)?.reclaimPolicy === 'Retain',
      ) &&
        "The reclaim policy is Retain, so the copy's PersistentVolumes remain until an administrator deletes them.",
      mayLackSleep(set) &&
        !subject.facts.copyImage &&
        `The pod starts only if ${container.image} has sleep. Otherwise an administrator must set statefulApps.snapshots.copyImage.`,
    ].flatMap(note => note || []),
    ...(targets.some(it => it.source.isForeign) && {
      loss: {
        sentence: `The copy shows the data of ${snapshot} to everyone who can exec in the namespace. It is from ${describeForeignOrigin(set)}`,
        atLeast: 0,
        isForeignBackup: true,
      },
    }),
    untouched: UNTOUCHED,
    steps: () => [
      {
        sentence: `Create pod ${pod}, which runs only sleep in ${container.image}${paths.length > 0 ? `, with the data in ${listNames(paths)}` : ''}.`,
        commands: [createCommand(manifest)],
        expects:
          'Its PVCs exist. The pod starts once the storage has filled them.',
        action: { type: 'create-copy', manifest, claims },
      },
    ],
  };
}

function planDeleteCopy(subject: OperationCase): OperationResult {
  const { context } = subject;
  const { set, inputs } = context;
  const unread = unreadGuard(subject, 'persistentvolumeclaims');
  if (unread) return unread;
  const copy = snapshotCopyView(context);
  const podUid = inputs.snapshots?.copyClaims?.[0]?.owner?.uid;
  if (!copy || !podUid)
    return storageGuard(subject, 'fail', `${set.name} has no copy.`);
  const { pod, snapshot } = copy;
  const hasSource = restoreSources(context).some(
    it =>
      [it.name, it.set].includes(snapshot) && !it.snapshot?.deletionTimestamp,
  );
  return {
    guards: [storageGuard(subject, 'pass', `Pod ${pod} is a copy.`)],
    why: `Pod ${pod} is deleted with its PVCs, and with whatever you saved there.`,
    ...(!hasSource && {
      loss: {
        sentence: `Snapshot ${snapshot} is not listed any more, so the copy may have the last of its data.`,
        atLeast: 0,
      },
    }),
    untouched: UNTOUCHED,
    steps: () => [
      {
        sentence: `Delete pod ${pod} and its PVCs.`,
        commands: [shellCommand`kubectl -n ${set.namespace} delete pod ${pod}`],
        expects: 'The pod is terminating. Kubernetes then deletes its PVCs.',
        isPointOfNoReturn: true,
        action: { type: 'delete-copy', pod, podUid },
      },
    ],
  };
}

export const copySnapshotPlanner = definePlanner('copy-snapshot', {
  needs: ['requestedSnapshot', 'copyImage'],
  activity: 'Copying a snapshot',
  plan: planCopySnapshot,
  result: ({ ref }, { snapshot }) =>
    `Pod ${copyPodName(ref.name)} starts once the storage has restored ${snapshot}, and is deleted after 24 hours. Enter it with: ${enterCopyCommand(ref)}`,
});

export const deleteCopyPlanner = definePlanner('delete-copy', {
  needs: [],
  activity: 'Deleting a copy',
  plan: planDeleteCopy,
  result: ({ ref }) =>
    `Deleted pod ${copyPodName(ref.name)}. Kubernetes deletes its PVCs.`,
});
