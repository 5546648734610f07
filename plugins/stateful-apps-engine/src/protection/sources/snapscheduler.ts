import {
  ANNOTATION_SNAPSHOTS,
  RECENT_BACKUP_MS,
  statedName,
} from '../../common';
import { AssessContext } from '../../status/context';
import { usableSnapshots } from '../../status/volumes/snapshots';
import { appData } from '../evidence/appData';
import { whyNotOnClaims } from '../evidence/doubts';
import { copyOfSnapshot, firstPerClaim } from '../evidence/snapshotCopies';
import { Gap, Source } from '../evidence/Source';

/** The backup tool that the app's annotation names. */
export function declaredTool({ set }: AssessContext): string | undefined {
  return statedName(set.annotations[ANNOTATION_SNAPSHOTS]);
}

const countsUntil = ({ takenAt = '' }: { takenAt?: string }) =>
  Date.parse(takenAt) + RECENT_BACKUP_MS;

/** The recent VolumeSnapshots of snapscheduler, or of a declared tool. Without a known tool, they may be manual. */
export const snapscheduler: Source = {
  reports(context) {
    const tool = declaredTool(context);
    const copies = firstPerClaim(
      context,
      usableSnapshots(context).filter(
        it =>
          !it.set && (it.scheduledSet ?? tool) && countsUntil(it) > context.now,
      ),
    ).map(it =>
      copyOfSnapshot(
        context,
        it,
        `Snapshots by ${it.scheduledSet ? 'snapscheduler' : tool}`,
      ),
    );
    if (copies.length === 0) return [];
    const gaps = appData(context)
      .claims.filter(name => copies.every(it => it.of !== name))
      .map((name): Gap => ({
        code: 'RunPending',
        reason: `${copies[0].source} do not cover ${name} yet.`,
        isPending: true,
      }));
    return [
      {
        copies,
        gaps: whyNotOnClaims(context) ? [] : gaps,
        changesAt: Math.min(...copies.map(countsUntil)),
      },
    ];
  },
};
