import { VolumeSnapshotFacts } from '../../common';
import { AssessContext } from '../../status/context';
import { isLive } from '../../status/contextQueries';
import {
  snapshotClassFor,
  usableSnapshots,
} from '../../status/volumes/snapshots';
import { newestWithData } from '../../status/losses/findLosses';
import { restoreMarkOf } from '../../status/volumes/restores';
import { snapshotStorage } from '../../status/volumes/snapshotStorage';
import { appData } from '../evidence/appData';
import { whyNotOnClaims } from '../evidence/doubts';
import { copyOfSnapshot, firstPerClaim } from '../evidence/snapshotCopies';
import { Copy, Gap, Source } from '../evidence/Source';
import { reportOwnSchedule } from './ownSchedule';

/** Unlike other causes of unreadable snapshots, this one shows that there are none. @internal */
export const NO_SNAPSHOT_CRDS = 'The cluster has no VolumeSnapshot CRDs.';

export const WITHOUT_SNAPSHOTS =
  'Ask a cluster administrator for storage with snapshots, or follow dist-packages/docs/without-snapshots.md.';

/** Why a schedule would not protect the app, with the fix. */
function whyNotSchedulable(context: AssessContext): string | undefined {
  const { snapshots, snapshotSchedule } = context.inputs;
  const { claims } = appData(context);
  const missing =
    snapshots?.unreadable ??
    snapshotSchedule?.unsupported ??
    claims
      .flatMap(name => context.claims.get(name) ?? [])
      .map(claim => snapshotClassFor(context, claim).missing)
      .find(Boolean);
  return (
    whyNotOnClaims(context) ??
    claims
      .map(claim => snapshotStorage(context, { claim }).whyUnusable)
      .find(Boolean) ??
    (missing ? `${missing} ${WITHOUT_SNAPSHOTS}` : snapshotSchedule?.disabled)
  );
}

function whyUnreadable(context: AssessContext): string | undefined {
  const { snapshots } = context.inputs;
  if (!isLive(context, 'persistentvolumeclaims'))
    return "The app's PVCs cannot be read at the moment.";
  if (!snapshots) return 'The VolumeSnapshots have not been read yet.';
  return snapshots.unreadable === NO_SNAPSHOT_CRDS
    ? undefined
    : snapshots.unreadable;
}

/** The latest set of a working schedule. An earlier set can be months old. */
function latestSet(context: AssessContext): VolumeSnapshotFacts[] {
  const { state, status } = context.inputs.snapshotSchedule ?? {};
  if (state !== 'active' || status?.state !== 'ok') return [];
  const scheduled = usableSnapshots(context).filter(it => it.auto);
  const latest = scheduled.filter(
    it => !(Date.parse(it.takenAt ?? '') < Date.parse(status.lastAt ?? '')),
  );
  // A newer set may be only partly ready.
  return [...new Set(latest.map(it => it.set))]
    .map(name =>
      firstPerClaim(
        context,
        scheduled.filter(it => it.set === name),
      ),
    )
    .reduce((most, it) => (it.length > most.length ? it : most), []);
}

/** Until the next set, a restored PVC has the snapshots from before its restore. */
function copiesOf(context: AssessContext, isActive: boolean): Copy[] {
  const source = 'Scheduled snapshots';
  const latest = latestSet(context);
  const isAwaited = (name: string) => {
    const claim = context.claims.get(name);
    return (
      claim && restoreMarkOf(claim) && latest.every(it => it.claim !== name)
    );
  };
  const earlier = (isActive ? appData(context).claims : [])
    .filter(isAwaited)
    .flatMap(name => newestWithData(context, name) ?? []);
  return [
    ...latest.map(it => copyOfSnapshot(context, it, source)),
    ...earlier.map((it): Copy => ({
      ...copyOfSnapshot(context, it, it.auto ? source : 'Snapshots'),
      isEarlier: true,
    })),
  ];
}

/** This plugin's scheduled VolumeSnapshots. */
export const snapshots: Source = {
  reports(context) {
    const { set, inputs } = context;
    const takenAt = [usableSnapshots(context)[0]?.takenAt];
    if (set.app.kind === 'consul') return [{ copies: [], gaps: [], takenAt }];
    const given = inputs.snapshotSchedule;
    const own = given && !given.unsupported ? given : { state: 'off' as const };
    const { gaps, ...timing } = reportOwnSchedule(context, {
      ...own,
      saves: 'snapshot',
      obstacle: own.state === 'off' ? whyNotSchedulable(context) : undefined,
    });
    const offClaims = whyNotOnClaims(context);
    const unreadable = !offClaims && whyUnreadable(context);
    return [
      {
        copies: copiesOf(context, own.state === 'active'),
        gaps: [
          // No run brings the data onto a PVC.
          ...gaps.map((it): Gap =>
            offClaims && it.isPending
              ? { code: 'NotSchedulable', reason: offClaims }
              : it,
          ),
          ...(unreadable
            ? [{ code: 'Unreadable' as const, reason: unreadable }]
            : []),
        ],
        ...timing,
        takenAt,
      },
    ];
  },
};
