import {
  CopyLocation,
  LOSS_KINDS,
  LossKind,
  SurvivalAnswer,
} from '../../common';
import { Survives, survivesAt } from '../../status/volumes/snapshotStorage';

/** From best to worst. */
export const ANSWERS: readonly SurvivalAnswer[] = ['yes', 'unknown', 'no'];

export const perLoss = <T>(valueOf: (loss: LossKind) => T) =>
  Object.fromEntries(LOSS_KINDS.map(it => [it, valueOf(it)])) as Record<
    LossKind,
    T
  >;

export const UNKNOWN: Survives = perLoss(() => ({ answer: 'unknown' }));

/** The losses that a directory or a bucket survives. Without a location it can be anywhere, even on the app's disk. */
export function storeSurvives(
  location: CopyLocation | undefined,
  statedBy?: string,
): Survives {
  if (!location) return UNKNOWN;
  const survives = survivesAt(location, { statedBy, namespace: 'yes' });
  return statedBy
    ? perLoss(loss => ({ ...survives[loss], basis: 'stated', statedBy }))
    : survives;
}

/** The losses that a copy survives if it needs all of these places. Of equal answers, the first counts. */
export function worstOf(...places: Survives[]): Survives {
  const rank = (it: { answer: SurvivalAnswer }) => ANSWERS.indexOf(it.answer);
  return perLoss(loss =>
    places
      .map(it => it[loss])
      .reduce((worst, it) => (rank(it) > rank(worst) ? it : worst)),
  );
}
