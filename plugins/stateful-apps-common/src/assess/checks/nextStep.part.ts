import { NextStep } from '../../model';
import { wholeSeconds } from '../wholeSeconds';

/**
 * What is expected next.
 *
 * @param since - since when it is under way, ISO 8601.
 * @param forMs - how long it mostly takes from then on.
 * @internal
 */
export function nextStep(
  sentence: string,
  since?: string,
  forMs?: number,
): NextStep {
  const start = since === undefined ? NaN : Date.parse(since);
  if (Number.isNaN(start)) return { sentence };
  const next: NextStep = { sentence, since: toSeconds(start) };
  if (forMs !== undefined) next.by = toSeconds(start + forMs);
  return next;
}

function toSeconds(instant: number): string {
  return wholeSeconds(new Date(instant).toISOString());
}
