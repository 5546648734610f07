import {
  AppSummary,
  AppView,
  Protection,
  encodeIdentityStates,
  stringifyAppRef,
} from '../model';
import { dataSurvival } from './dataSurvival';

/** Whether the status message adds anything to the row's other fields. */
function needsSentence({ verdict, set, quorum, identities }: AppView): boolean {
  return (
    verdict.reason !== 'Healthy' ||
    set.rollout !== undefined ||
    quorum?.aliveVoters !== quorum?.voters ||
    identities.some(
      ({ health, appRole }) => health?.problems || appRole?.isPrimary,
    )
  );
}

/**
 * One row for the fleet page and the overview card. The caller that keeps
 * earlier views sets `changedAt`.
 */
export function summarizeApp(view: AppView): AppSummary {
  const { ref, kind, verdict, quorum, identities, entityRefs } = view;
  const usedPercent = fullestPercent(view);
  return {
    id: stringifyAppRef(ref),
    kind,
    ...(view.provider && { provider: view.provider }),
    state: verdict.state,
    ...(verdict.checked && { checked: verdict.checked }),
    ...(needsSentence(view) && { sentence: verdict.sentence }),
    ...(quorum?.canLose !== undefined && { canLose: quorum.canLose }),
    storage: view.keptStorage ?? dataSurvival(identities),
    ...(view.copies && { copies: view.copies }),
    ...(verdict.state !== 'healthy' &&
      verdict.since && { since: verdict.since }),
    ...(usedPercent !== undefined && { usedPercent }),
    ...(verdict.reason === 'VolumeFilling' && { isFilling: true }),
    identities: encodeIdentityStates(identities),
    ...(entityRefs.length > 0 && { entityRefs }),
    ...(view.hasSingleCopy && { hasSingleCopy: true }),
    ...(view.hasUnknownCopies && { hasUnknownCopies: true }),
    ...(view.hasBackupTool && { hasBackupTool: true }),
    ...(view.protection && { protection: withoutDetails(view.protection) }),
    ...(view.backup && { backup: view.backup }),
    ...(view.snapshots?.newestAt && { snapshotAt: view.snapshots.newestAt }),
  };
}

/** What compares one environment of a service with another. */
export function detailsOf({
  verdict,
  set,
  identities,
  adviceReasons = [],
}: AppView): NonNullable<AppSummary['details']> {
  const { replicas, readyReplicas } = set;
  const images = [...new Set(identities.flatMap(it => it.pod?.image ?? []))];
  return {
    reason: verdict.reason,
    replicas,
    readyReplicas,
    images,
    recommendations: adviceReasons,
  };
}

/** The `usedPercent` of the app's fullest PVC. `undefined` if none is measured. */
export function fullestPercent({ identities }: AppView): number | undefined {
  let fullest: number | undefined;
  for (const { volumes } of identities) {
    for (const { usedPercent } of volumes) {
      if (usedPercent !== undefined)
        fullest = Math.max(fullest ?? 0, usedPercent);
    }
  }
  return fullest;
}

function withoutDetails({
  volumes: _volumes,
  tools: _tools,
  restores: _restores,
  test,
  ...protection
}: Protection): Protection {
  if (!test) return protection;
  const { state, reason, testedAt } = test;
  return {
    ...protection,
    test: { state, reason, ...(testedAt && { testedAt }) },
  };
}
