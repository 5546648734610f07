import { asCount } from '../../raw/asCount';
import { asRecord } from '../../raw/asRecord';
import { diffObject } from '../diff/diffObject';

/** What a change of a StatefulSet does to its pods. @internal */
export interface SetChange {
  /** Its pods are replaced, one after another. */
  replaces: boolean;
  /** How many of them go for good. */
  removes: number;
  /** How many new ones it gets. */
  adds: number;
  /** How long one has to be ready before the next is replaced. */
  minReadySeconds: number;
}

function specOf(set: unknown): Record<string, unknown> {
  return asRecord(asRecord(set)?.spec) ?? {};
}

/**
 * Compares a StatefulSet that stands with what it would become.
 *
 * @param found - as the API server has it.
 * @param after - as the API server would have it, with all its defaults.
 * @internal
 */
export function describeSetChange(found: unknown, after: unknown): SetChange {
  const before = specOf(found);
  const wanted = specOf(after);
  const more = asCount(wanted.replicas, 1) - asCount(before.replicas, 1);
  return {
    replaces: diffObject(before.template, wanted.template).length > 0,
    removes: Math.max(0, -more),
    adds: Math.max(0, more),
    minReadySeconds: asCount(wanted.minReadySeconds),
  };
}
