import {
  compareHarms,
  Forecast,
  FORECAST_HARMS,
  IdentityView,
  impactRank,
  worstImpact,
} from '../common';
import { isReturning } from '../status/identityState';
import { joinNames, pluralizeVerb } from './wording';

/**
 * Adds what would change once the absent replicas are back. That can be worse,
 * because their return releases a PDB.
 *
 * @param later - The same forecast, if the returning replicas do return.
 */
export function withReturningPods(
  now: Forecast,
  later: Forecast,
  absent: readonly IdentityView[],
): Forecast {
  if (compareHarms(later.impact.harm, now.impact.harm) > 0)
    return { ...later, impact: worstImpact([now.impact, later.impact]) };
  const names = absent.filter(isReturning).map(it => it.name);
  const { harm, isBlocked, isUnknown } = later.impact;
  const isBetter =
    !isBlocked &&
    !isUnknown &&
    impactRank(later.impact) < impactRank(now.impact);
  if (!isBetter || names.length === 0) return now;
  const hint = `Once ${joinNames(names)} ${pluralizeVerb(names, 'is', 'are')} ready, the forecast is "${FORECAST_HARMS[harm]}".`;
  return {
    ...now,
    sentence: `${now.sentence} ${hint}`,
    ...(now.summary && { summary: `${now.summary} ${hint}` }),
  };
}
