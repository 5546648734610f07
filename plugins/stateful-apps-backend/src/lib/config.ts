import { Config } from '@backstage/config';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  describeConfigProblems,
  findConfigProblems,
  parseNamespaceList,
} from '@stateful-apps/backstage-plugin-common/internal';

/** Reads the `namespaces` of each entry of a `clusters` list, by cluster name. */
export function readNamespacesByCluster(
  entries: Config[] = [],
): Map<string, string[]> {
  return new Map(
    entries.map(entry => [
      entry.getString('name').trim(),
      parseNamespaceList(entry.getOptional('namespaces')),
    ]),
  );
}

/** Puts the config mistakes that affect `setting` before a message, because they are its likely cause. */
export function withConfigProblems(
  config: Config,
  setting: string,
  message: string,
): string {
  const problems = findConfigProblems(config.getOptional());
  return `${describeConfigProblems(problems, setting)} ${message}`.trim();
}

/**
 * A sentence to append if a `clusters` list has the app's cluster with the wrong
 * case or swapped letters. A looser match would reveal `prod-2` to users of `prod-1`.
 */
export function describeNearMiss(
  clusters: ReadonlyMap<string, unknown>,
  { cluster }: AppRef,
): string {
  if (clusters.has(cluster)) return '';
  const letters = (name: string) => [...name.toLowerCase()].sort().join('');
  const listed = [...clusters.keys()].find(
    name => letters(name) === letters(cluster),
  );
  return listed === undefined
    ? ''
    : ` The list has "${listed}". Did you mean "${cluster}"?`;
}

/** Whether a gateway error names a setting. That is more exact than general advice on RBAC. */
export function namesSetting(message: string): boolean {
  return message.includes('statefulApps.clusters');
}
