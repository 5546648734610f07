import {
  AppRef,
  DeletedAppView,
  describeUnknown,
  formatAppName,
  hasLeftNoData,
  listFirst,
  nameRestore,
  wholeSeconds,
} from '../common';
import { Notice } from '../notifications/Finding';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const LONG_LIVED_MS = 7 * DAY_MS;
const SHOWN = 5;

/** The pause before an owner's next digest, by the number of digests in the day before the last. */
const PAUSES_MS = [0, 0, HOUR_MS / 4, 6 * HOUR_MS];

/**
 * Whether nothing of a deleted app was over seven days old.
 *
 * @param createdAt - When its StatefulSet or, if earlier, its oldest PVC was created.
 */
export function isShortLived(
  { deletedAt, backups, unknown }: DeletedAppView,
  createdAt: string | undefined,
): boolean {
  return (
    !unknown.includes('backups') &&
    [createdAt ?? '', ...backups.map(it => it.createdAt)].every(
      at => Date.parse(deletedAt) - Date.parse(at) <= LONG_LIVED_MS,
    )
  );
}

/** When an owner may next hear of short-lived apps. All times are milliseconds since the epoch. */
export function nextDigestAt(sentAt: readonly number[]): number {
  const last = Math.max(0, ...sentAt);
  const recent = sentAt.filter(at => last - at < DAY_MS).length;
  return last + PAUSES_MS[Math.min(recent, PAUSES_MS.length - 1)];
}

function copiesOf(app: DeletedAppView): string[] {
  const { claims, volumes, snapshots, snapshotContents = [], backups } = app;
  const { remoteSnapshots = [] } = app;
  return [
    claims.length > 0 && `PVCs: ${listFirst(claims)}.`,
    volumes.length > 0 && `Retained PersistentVolumes: ${listFirst(volumes)}.`,
    snapshots.length > 0 && `VolumeSnapshots: ${listFirst(snapshots)}.`,
    snapshotContents.length > 0 &&
      `Retained VolumeSnapshotContents, which you can import from the app's page: ${listFirst(snapshotContents)}.`,
    remoteSnapshots.length > 0 &&
      `Remote snapshots, which the storage may still have. Import them from the app's page: ${listFirst(remoteSnapshots)}.`,
    backups.length > 0 &&
      `Backups: ${backups.length}, the newest from ${wholeSeconds(backups[0].createdAt)}.`,
    ...(app.restores ?? []).map(it => `${nameRestore(it)}.`),
  ].filter(it => it !== false);
}

/** The one notification about deleted apps. `first` is the app to link to. */
export function deletionNotice(
  apps: readonly DeletedAppView[],
): Notice & { first: AppRef } {
  const kept = apps.filter(it => copiesOf(it).length > 0);
  const others = apps.filter(it => copiesOf(it).length === 0);
  const { ref } = kept[0] ?? apps[0];
  const isOneNamespace = apps.every(
    it => it.ref.cluster === ref.cluster && it.ref.namespace === ref.namespace,
  );
  const nameOf = (it: DeletedAppView) =>
    isOneNamespace ? it.ref.name : formatAppName(it.ref);
  const [since] = apps.map(it => it.deletedAt).sort();
  const unknown = [...new Set(apps.flatMap(it => it.unknown))];
  const empty = others.filter(hasLeftNoData);
  const place = isOneNamespace ? ` in ${ref.namespace} on ${ref.cluster}` : '';
  return {
    first: ref,
    title:
      apps.length === 1
        ? `${formatAppName(ref)} was deleted`
        : `${apps.length} apps${place} were deleted`,
    description: [
      `Missing since ${wholeSeconds(since)}: ${listFirst([...kept, ...others].map(nameOf))}.`,
      kept.length > 1 && `Data of ${kept.length} apps remains.`,
      ...kept
        .slice(0, SHOWN)
        .map(
          it =>
            `What remains of ${nameOf(it)} may be the last copy of its data. ${copiesOf(it).join(' ')}`,
        ),
      empty.length > 0 &&
        `No remaining PVC or backup of ${listFirst(empty.map(nameOf))} was found.`,
      describeUnknown(unknown),
    ]
      .filter(Boolean)
      .join(' '),
    severity: 'high',
  };
}

/**
 * Replaces the open alert of an app that was deleted.
 *
 * @param loss - What that alert reported, if it was a loss. A deletion does not end one.
 */
export function endedByDeletion(ref: AppRef, loss?: string): Notice {
  if (loss)
    return {
      title: `${formatAppName(ref)} was deleted with an open data loss`,
      description: `${loss} The data was not restored before the StatefulSet was deleted. The app's page lists the copies that remain.`,
      severity: 'high',
    };
  return {
    title: `The alert for ${formatAppName(ref)} ended: the app was deleted`,
    description:
      'The app did not recover. Its StatefulSet no longer exists, so its status is no longer checked.',
    severity: 'low',
  };
}

/** Replaces a `deletionNotice` once all its apps exist again. */
export function returnNotice(refs: readonly AppRef[]): Notice {
  return {
    title:
      refs.length === 1
        ? `${formatAppName(refs[0])} exists again`
        : `${refs.length} deleted apps exist again`,
    description: `Missing earlier: ${listFirst(refs.map(formatAppName))}. A StatefulSet of the same name may have other data, so check its status.`,
    severity: 'low',
  };
}
