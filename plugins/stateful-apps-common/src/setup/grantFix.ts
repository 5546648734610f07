import { connectCommand, GrantPlace } from '../lib/connectCommand';
import { GRANTS, SetupGrantName } from './grants';

/** The `connect` option behind each grant. `null` if `connect` never grants it. */
const OPTIONS: Readonly<Record<SetupGrantName, string | null>> = {
  read: '',
  'read-cluster': '',
  'read-leases': '',
  'read-inspect': '',
  'read-snapshots': '',
  'read-snapshot-classes': '',
  'read-cronjobs': '',
  'read-velero': '--features velero',
  probe: '',
  'probe-logs': '',
  'probe-connect': '--port-forward',
  'probe-usage': null,
  'probe-prometheus': '--prometheus <namespace>/<service>:<port>',
  create: '--features create',
  'create-namespaces': null,
  'create-preflight': '--features create',
  repair: '--features repair',
  'repair-checks': '--features repair',
  'repair-storage': '--features repair',
  'repair-snapshots': '--features repair',
  'repair-volumes': '--features repair,volumes',
  backup: '--features backups',
  'backup-forward': '--features backups',
};

/** These are not bound in an app's namespace, so `--namespaces` would grant too much. */
const ELSEWHERE: readonly SetupGrantName[] = [
  'read-cluster',
  'read-snapshot-classes',
  'read-leases',
  'read-velero',
  'probe-prometheus',
  'repair-volumes',
];

/** One `connect` command for all missing grants; `undefined` if it grants none of them. */
export function grantCommand(
  cluster: string | undefined,
  missing: ReadonlyArray<{ grant: SetupGrantName; namespace?: string }>,
): string | undefined {
  const granted = missing.filter(({ grant }) => OPTIONS[grant] !== null);
  if (granted.length === 0) return undefined;
  const namespaces = granted
    .filter(({ grant }) => !ELSEWHERE.includes(grant))
    .flatMap(({ namespace }) => namespace ?? []);
  const flags = granted.flatMap(({ grant, namespace }) =>
    grant === 'read' && !namespace ? '--read-all' : OPTIONS[grant] || [],
  );
  return connectCommand(
    { cluster, namespace: [...new Set(namespaces)].join(',') },
    ...new Set(flags),
  );
}

/** How to grant a missing RBAC permission, as a sentence without its full stop. @internal */
export function grantFix(
  grant: SetupGrantName,
  { cluster, namespace }: GrantPlace,
): string {
  const { role, file } = GRANTS[grant];
  const manual = `the role ${role} of dist-packages/docs/rbac/${file} to the dedicated ${grant.split('-')[0]} ServiceAccount`;
  const command = grantCommand(cluster, [{ grant, namespace }]);
  return command ? `Run "${command}", or bind ${manual}` : `Bind ${manual}`;
}
