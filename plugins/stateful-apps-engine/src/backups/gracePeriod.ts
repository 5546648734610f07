import { AppInputs, AppView, BackupStatus, dataVolumesOf } from '../common';

const GRACE_MS = 3_600_000;

/**
 * Gives a new app whose data is on PVCs an hour for its first backup. A new
 * StatefulSet can have old data on kept PVCs.
 */
export function withGracePeriod(
  status: BackupStatus,
  { statefulSet, claims, raft, now }: AppInputs,
  { identities }: AppView,
): BackupStatus {
  if (status.state !== 'none' || status.missingData) return status;
  if (raft?.lost) return status;
  const volumes = identities.flatMap(dataVolumesOf);
  const isOnClaims =
    volumes.length > 0 &&
    volumes.every(it => it.source === 'persistentVolumeClaim');
  const own = claims.filter(({ name }) =>
    volumes.some(it => it.claim?.name === name),
  );
  const end =
    GRACE_MS +
    Math.min(
      ...[statefulSet, ...own].map(it =>
        Date.parse(it.creationTimestamp ?? ''),
      ),
    );
  return isOnClaims && end > Date.parse(now)
    ? { ...status, graceEndsAt: new Date(end).toISOString() }
    : status;
}
