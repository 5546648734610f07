import { RepairFacts } from '../facts/RepairFacts';

/** The name of a file that no other repair writes: with the namespace and the instant of the plan. */
export function backupFileName(
  { context: { set, inputs } }: Pick<RepairFacts, 'context'>,
  what: string,
): string {
  const instant = inputs.now.slice(0, 19).replace(/[-:]/g, '');
  return `${set.namespace}-${what}-${instant}`;
}

/** The copy of a server's data. */
export function dataFile(facts: RepairFacts, pod: string): string {
  return `${backupFileName(facts, pod)}.tar.gz`;
}

/** A snapshot of all that a cluster has. */
export function snapshotFile(facts: Pick<RepairFacts, 'context'>): string {
  return `${backupFileName(facts, facts.context.set.name)}.snap`;
}
