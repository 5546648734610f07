import {
  ClaimFacts,
  listFirst,
  matchesLabels,
  parseAsideClaim,
  releaseOf,
  StatefulSetFacts,
} from '../../common';
import { isLive } from '../../status/contextQueries';
import { evidence } from '../../status/evidence';
import { setNameOfClaim } from '../../status/volumes/deletedSets';
import { AdviceCheck } from '../AdviceCheck';

/** A selector without such a label also matches the release's other components. */
const COMPONENT_LABEL = /(?:component|role|tier)$/;

/** The API server writes all creation timestamps in one format. */
const isOlder = (claim: ClaimFacts, set: StatefulSetFacts): boolean =>
  (claim.creationTimestamp ?? '') < (set.creationTimestamp ?? '');

/** A PVC has the labels of its StatefulSet's selector, which a new name leaves unchanged. */
function isOfPredecessor(claim: ClaimFacts, set: StatefulSetFacts): boolean {
  return (
    claim.phase === 'Bound' &&
    !claim.deletionTimestamp &&
    !parseAsideClaim(claim.name) &&
    isOlder(claim, set) &&
    // `VolumeLost` reports an earlier PVC template of the same StatefulSet.
    (setNameOfClaim(claim) ?? set.name) !== set.name &&
    matchesLabels(set, claim.labels) &&
    Object.entries(claim.labels).every(
      ([key, value]) =>
        !COMPONENT_LABEL.test(key) || set.templateLabels[key] === value,
    )
  );
}

/** A renamed StatefulSet is a new app, so no record shows that it has started without its data. */
export const claimLeftBehind: AdviceCheck = {
  reason: 'ClaimLeftBehind',
  check({ context, set }) {
    const { claims, releaseClaims = [] } = context.inputs;
    const left = releaseClaims
      .filter(it => isOfPredecessor(it, set))
      .map(it => it.name)
      .sort();
    const hasStartedEmpty =
      claims.length > 0 &&
      claims.every(it => !it.hasDataSource && !isOlder(it, set));
    if (left.length === 0 || !hasStartedEmpty) return undefined;
    if (!isLive(context, 'statefulsets')) return undefined;
    return {
      severity: 'high',
      sentence: `Release ${releaseOf(set.matchLabels)} left PVC ${listFirst(left)} behind, and ${set.name} started on new PVCs. The StatefulSet was probably renamed.`,
      risk: 'The app can be ready without its earlier data, and the PVCs that were left behind may be the last copy.',
      remedy:
        "Check the app's data. If it is missing, give the StatefulSet its earlier name, so that it uses the earlier PVCs again. Later writes stay on the new PVCs. Otherwise delete the earlier PVCs, or dismiss this recommendation.",
      evidence: [
        evidence(
          `PersistentVolumeClaim/${left[0]}`,
          'metadata.labels',
          `match the selector of ${set.name}`,
        ),
      ],
    };
  },
};
