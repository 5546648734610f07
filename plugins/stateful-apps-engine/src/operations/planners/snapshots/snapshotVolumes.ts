import {
  ClaimFacts,
  createCommand,
  GuardResult,
  listFirst,
  parseAsideClaim,
  setNameOf,
  shellCommand,
  VolumeSnapshotFacts,
} from '../../../common';
import { snapshotOfLostData } from '../../../status/losses/findLosses';
import {
  describeForeignOrigin,
  isForeign,
  snapshotClassFor,
  usableSnapshots,
  whyNeverRestored,
} from '../../../status/volumes/snapshots';
import {
  definePlanner,
  OperationCase,
  OperationResult,
} from '../../facts/OperationCase';
import { mountedGuard, storageGuard, unreadGuard } from '../shared/claimGuards';
import { claimFilledFrom } from './expiredSnapshots';
import {
  knownSnapshots,
  ReplicaClaim,
  replicaClaims,
  replicasOf,
  terminatingGuard,
  whyShared,
} from './replicaClaims';
import { noSuchSnapshot } from './restoreSources';
import { snapshotAction } from './snapshotAction';

/** Today's date, numbered if it is taken. It stays the same until the plan is approved. */
function freeSetName(
  now: string,
  existing: readonly VolumeSnapshotFacts[],
): string {
  const taken = new Set(existing.map(setNameOf));
  const day = now.slice(0, 10);
  let name = day;
  for (let count = 2; taken.has(name); count += 1) name = `${day}-${count}`;
  return name;
}

/** The bound PVCs of all replicas or of one, and why any that the pod template names is left out. */
function claimsToSave(
  subject: OperationCase<'claimUsers'>,
  ordinal: number | undefined,
):
  | { claims: Array<ReplicaClaim & { claim: ClaimFacts }>; skipped: string[] }
  | GuardResult {
  const { context } = subject;
  const refuse = (why: string) => storageGuard(subject, 'fail', why);
  const slots = replicasOf(context).filter(
    it => (ordinal ?? it.ordinal) === it.ordinal,
  );
  if (slots.length === 0)
    return refuse(`${context.set.name} has no replica ${ordinal}.`);
  const all = replicaClaims(context, slots);
  const refusal =
    unreadGuard(subject, 'persistentvolumeclaims') ??
    terminatingGuard(
      subject,
      all.filter(it => it.template),
    ) ??
    all
      .map(it => (it.template ? undefined : mountedGuard(subject, [it.name])))
      .find(it => it?.outcome === 'unknown');
  if (refusal) return refusal;
  const claims = [];
  const skipped = [];
  for (const each of all) {
    const { name, claim, template } = each;
    if (!template && (claim?.phase !== 'Bound' || claim.deletionTimestamp)) {
      skipped.push(
        `PVC ${name} gets no snapshot, because it has no volume or is Terminating.`,
      );
      continue;
    }
    if (claim?.phase !== 'Bound')
      return refuse(
        `PVC ${name} has no volume, so there is nothing to save. Wait until it is bound, or choose another replica.`,
      );
    const why =
      !template &&
      (whyShared(subject, each) ?? snapshotClassFor(context, claim).missing);
    if (why) skipped.push(`PVC ${name} gets no snapshot. ${why}`);
    else claims.push({ ...each, claim });
  }
  return claims.length > 0
    ? { claims, skipped }
    : refuse(skipped[0] ?? `The pods of ${context.set.name} write to no PVC.`);
}

/** Takes a VolumeSnapshot of each PVC, as one set. It changes no pod, so it also runs on a broken app. */
function planSnapshotVolumes(
  subject: OperationCase<'claimUsers'>,
  request: { ordinal?: number; name?: string },
): OperationResult {
  const { context } = subject;
  const { set, inputs } = context;
  const { namespace } = set;
  const chosen = claimsToSave(subject, request.ordinal);
  if ('guard' in chosen) return chosen;
  const { claims, skipped } = chosen;
  const existing = knownSnapshots(subject);
  if ('guard' in existing) return existing;
  const classes = claims.map(({ claim }) => snapshotClassFor(context, claim));
  const missing = classes.find(it => it.missing)?.missing;
  if (missing)
    return storageGuard(
      subject,
      'fail',
      missing,
      'kubectl get volumesnapshotclass',
    );
  const { name = freeSetName(inputs.now, existing) } = request;
  const names = claims.map(({ claim }) => `${claim.name}-${name}`);
  if (
    parseAsideClaim(names[0]) ||
    existing.some(
      it => setNameOf(it) === name || [name, ...names].includes(it.name),
    )
  ) {
    return storageGuard(
      subject,
      'fail',
      `The name ${name} is taken. Choose another, or delete that set.`,
    );
  }
  const action = snapshotAction(context, claims, name);
  const { manifests, sync } = action;
  return {
    guards: [
      storageGuard(
        subject,
        'pass',
        `Each PVC is bound${
          classes.every(it => it.found)
            ? ', and its driver has a VolumeSnapshotClass'
            : ''
        }.`,
      ),
    ],
    why: `The set ${name} gets one VolumeSnapshot per PVC.`,
    snapshotName: name,
    notes: [
      ...skipped,
      'Each snapshot is crash-consistent on its own, like a disk after a power cut. It is not a verified backup.',
      classes.some(it => it.found?.deletionPolicy === 'Delete') &&
        'The deletionPolicy is Delete: deleting the namespace deletes the snapshots too.',
      whyNeverRestored(set),
    ].flatMap(note => note || []),
    untouched: ['the StatefulSet, its pods and its PVCs'],
    steps: () => [
      {
        sentence: `Flush pending writes, and take a VolumeSnapshot of PVC ${listFirst(claims.map(it => it.claim.name))}.`,
        commands: [
          ...sync.map(
            ({ pod, container, dataPath }) =>
              shellCommand`(kubectl -n ${namespace} exec ${pod} -c ${container} -- sync -f ${dataPath} || true)`,
          ),
          ...manifests.map(createCommand),
          shellCommand`kubectl -n ${namespace} wait volumesnapshot ${names} ${'--for=jsonpath={.status.creationTime}'} --timeout=30m`,
        ],
        expects:
          'Each VolumeSnapshot has a creationTime, so writes can resume. It can be restored once it is ready to use. An error in its status can be transient.',
        action,
      },
    ],
  };
}

/** Warns if no other set, or no other scheduled set, is there to restore from. */
function onlySetNotes(
  { context }: OperationCase,
  [{ set, auto }]: readonly VolumeSnapshotFacts[],
): string[] {
  const usable = usableSnapshots(context);
  const others = usable.filter(it => it.set !== set);
  if (others.length === usable.length) return [];
  if (others.length === 0)
    return [
      `${set} is the app's only set. Until another is ready, the deleted data has no snapshot to restore from.`,
    ];
  return auto && !others.some(it => it.auto)
    ? [`${set} is the app's only scheduled set.`]
    : [];
}

/** Deletes a set, or one VolumeSnapshot, that this plugin took. */
function planDeleteSnapshot(
  subject: OperationCase<'pendingClaims'>,
  name: string,
): OperationResult {
  const { context } = subject;
  const { set } = context;
  const all = knownSnapshots(subject);
  if ('guard' in all) return all;
  const found = all
    .filter(it => it.name === name || setNameOf(it) === name)
    .sort((a, b) => a.name.localeCompare(b.name));
  if (found.length === 0) return noSuchSnapshot(subject, name);
  if (found.some(it => !it.set)) {
    return storageGuard(
      subject,
      'fail',
      `Another tool took VolumeSnapshot ${name}. Delete it with that tool, which may still need it.`,
    );
  }
  const names = found.map(it => it.name);
  const unread = unreadGuard(subject, 'persistentvolumeclaims');
  if (unread) return unread;
  const waiting = claimFilledFrom(
    {
      claims: context.inputs.claims,
      pendingClaims: subject.facts.pendingClaims,
    },
    names,
  );
  if (waiting) {
    return storageGuard(
      subject,
      'fail',
      `PVC ${waiting.name} is still being filled from VolumeSnapshot ${waiting.sourceSnapshot}, and would never get a volume. Wait until it is bound, or delete it first.`,
    );
  }
  const hasForeign = found.some(it => isForeign(context, it));
  const isLastCopy = found.some(
    it =>
      snapshotOfLostData(context, it.claim ?? '') === it ||
      (!it.isReady && context.claims.get(it.claim ?? '')?.phase !== 'Bound'),
  );
  return {
    guards: [
      storageGuard(
        subject,
        'pass',
        'This plugin took each of these snapshots.',
      ),
    ],
    why: `VolumeSnapshot ${listFirst(names)} is deleted.`,
    notes: [
      ...onlySetNotes(subject, found),
      'A deleted snapshot cannot be restored. Under the deletionPolicy Retain, its VolumeSnapshotContent stays for an administrator to remove.',
    ],
    ...((hasForeign || isLastCopy) && {
      loss: {
        sentence: hasForeign
          ? `The snapshot may be the last copy of its data. It is from ${describeForeignOrigin(set)}`
          : 'The volume of the snapshot is gone or unreachable, so it may be the last copy of its data.',
        atLeast: 0,
        ...(hasForeign && { isForeignBackup: true }),
      },
    }),
    untouched: ['the StatefulSet, its pods and its PVCs'],
    steps: () => [
      {
        sentence: `Delete VolumeSnapshot ${listFirst(names)}.`,
        commands: [
          shellCommand`kubectl -n ${set.namespace} delete volumesnapshot ${names}`,
        ],
        expects: 'Each VolumeSnapshot is gone.',
        isPointOfNoReturn: true,
        action: {
          type: 'delete-snapshots',
          snapshots: found.map(it => ({ name: it.name, uid: it.uid })),
        },
      },
    ],
  };
}

export const snapshotVolumesPlanner = definePlanner('snapshot-volumes', {
  needs: ['claimUsers'],
  activity: 'Taking snapshots',
  plan: planSnapshotVolumes,
  result: ({ plan }) => {
    const { length } = plan.steps.flatMap(({ action }) =>
      action?.type === 'take-snapshots' ? action.manifests : [],
    );
    // A snapshot can start without its plan being shown, so the result repeats the plan's caveats.
    return [
      `${length === 1 ? '1 snapshot is' : `${length} snapshots are`} taken.`,
      'Writes can resume. A restore is possible once the state is Ready.',
      ...(plan.notes ?? []),
    ].join(' ');
  },
});

export const deleteSnapshotPlanner = definePlanner('delete-snapshot', {
  needs: ['requestedSnapshot', 'pendingClaims'],
  activity: 'Deleting a snapshot',
  plan: (subject, { snapshot }) => planDeleteSnapshot(subject, snapshot),
  result: (_run, { snapshot }) => `Deleted the snapshots of ${snapshot}.`,
});
