import { RepairAction } from '@stateful-apps/backstage-plugin-common';

/** Commands in a server: the WebSocket is a get, and newer API servers want create besides. */
const EXEC = ['get pods/exec', 'create pods/exec'];

const OF_ALL = ['get pods', 'get leases', 'create leases', 'patch leases'];

const RIGHTS: Record<RepairAction['type'], readonly string[]> = {
  'save-data': EXEC,
  'save-snapshot': EXEC,
  'recover-peers': EXEC,
  'prove-copy': [...EXEC, 'create pods', 'delete pods', 'get pods/proxy'],
  'hold-clients': ['patch services'],
  'release-clients': ['patch services'],
  'delete-pods': ['delete pods'],
  'restore-snapshot': [...EXEC, 'get pods/proxy'],
  'mend-catalog': ['get pods/proxy', 'update pods/proxy'],
  'reconnect-clients': ['get pods/proxy', 'update pods/proxy'],
  'remove-rescue': ['delete pods'],
  'remove-peer': EXEC,
  'force-leave': EXEC,
  'transfer-leader': EXEC,
  'delete-claim': ['delete persistentvolumeclaims'],
  'change-set': [
    'get statefulsets',
    'patch statefulsets',
    'get controllerrevisions',
  ],
  'check-restore': [...EXEC, 'get pods/proxy'],
  'safety-backup': [],
  'restore-backup': [...EXEC, 'get pods/proxy', 'update pods/proxy'],
  'restore-keys': [...EXEC, 'get pods/proxy', 'update pods/proxy'],
  'reconcile-nodes': [...EXEC, 'get pods/proxy', 'update pods/proxy'],
  'verify-restore': EXEC,
  'accept-loss': ['patch statefulsets'],
  await: [],
  verify: [...EXEC, 'get pods/proxy'],
};

/** What the steps of a plan take of the API server, each as a verb and a resource; `docs/rbac/repair.yaml` gives all of it. */
export function requiredClusterAccess({
  steps,
}: {
  steps: ReadonlyArray<{ action?: Pick<RepairAction, 'type'> }>;
}): string[] {
  const rights = steps.flatMap(({ action }) =>
    action ? RIGHTS[action.type] : [],
  );
  return [...new Set([...OF_ALL, ...rights])];
}
