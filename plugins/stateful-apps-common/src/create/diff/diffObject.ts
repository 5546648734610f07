import { toYaml } from '../toYaml';
import { toComparable } from './';
import { diffLines } from './diffLines';
import { maskSecrets } from './maskSecrets';
import { withParents } from './withParents';

const LINES = 400;

function linesOf(object: Record<string, unknown>): string[] {
  if (Object.keys(object).length === 0) return [];
  return toYaml(object).trimEnd().split('\n');
}

/**
 * How an object changes, as a person reads it: lines of YAML that begin with
 * `+`, `-` or, for the keys under which they stand, a blank. What the API
 * server keeps for itself is left out, and values of Secrets are words.
 *
 * @param before - as the API server had it; `undefined` if there was none.
 * @param after - as it is afterwards; `undefined` if it is gone.
 * @returns no line if nothing changes.
 * @public
 */
export function diffObject(before: unknown, after: unknown): string[] {
  const [old, now] = maskSecrets(toComparable(before), toComparable(after));
  const lines = withParents(diffLines(linesOf(old), linesOf(now)));
  const shown = lines.slice(0, LINES).map(({ sign, text }) => `${sign}${text}`);
  const more = lines.length - LINES;
  return more > 0 ? [...shown, ` … and ${more} more lines`] : shown;
}
