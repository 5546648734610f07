import {
  copyPodName,
  createCommand,
  listNames,
  shellCommand,
} from '../../../common';
import {
  enterCopyCommand,
  snapshotCopyView,
} from '../../../status/volumes/snapshotCopy';
import { describeForeignOrigin } from '../../../status/volumes/snapshots';
import {
  definePlanner,
  OperationCase,
  OperationResult,
} from '../../facts/OperationCase';
import { ephemeralClaims } from '../../steps/objects/ephemeralClaims';
import { storageGuard, unreadGuard } from '../shared/claimGuards';
import { chooseParts, mayLackSleep } from './copyParts';
import { copyPod } from './copyPod';
import { knownSnapshots } from './replicaClaims';
import {
  noSuchSnapshot,
  restoreSources,
  storageClassOf,
} from './restoreSources';

const UNTOUCHED = ['the StatefulSet, its pods and its PVCs', 'the snapshots'];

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
  const parts = chooseParts(context, request);
  if (!parts) return noSuchSnapshot(subject, request.snapshot);
  if ('why' in parts) return storageGuard(subject, parts.result, parts.why);
  if (mayLackSleep(set) && subject.facts.copyImage)
    parts.container.image = subject.facts.copyImage;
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
