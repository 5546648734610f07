import { quote } from './shell';

/** Runs the copy of `connect` that the installer puts in a Backstage repository. */
export const CONNECT = 'node dist-packages/connect.mjs';

/** Where an RBAC permission is missing. */
export interface GrantPlace {
  cluster?: string;
  /** One name, or several with commas. Absent for the whole cluster. */
  namespace?: string;
}

/** The `connect` command that adds access to a cluster, and removes none. It binds write roles only for a feature. @internal */
export function connectCommand(
  { cluster, namespace }: GrantPlace,
  ...flags: string[]
): string {
  const writes = flags.some(it => it.startsWith('--features'));
  return [
    `${CONNECT} --cluster`,
    cluster === undefined ? '<cluster>' : quote(cluster),
    ...(namespace || writes ? ['--add'] : []),
    ...(namespace
      ? [writes ? '--namespaces' : '--health-namespaces', quote(namespace)]
      : []),
    ...flags,
    '--apply',
  ].join(' ');
}
