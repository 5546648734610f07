import { RepairRun } from '@stateful-apps/backstage-plugin-common';

/**
 * Whether every server was given its `peers.json` and removal has not begun.
 * A file that is missing then was read by Consul.
 */
export function arePeersStaged({ steps }: RepairRun): boolean {
  const codes = steps.flatMap(({ notes }) => notes.map(({ code }) => code));
  return (
    codes.lastIndexOf('peers-staged') > codes.lastIndexOf('peers-unstaged')
  );
}
