import { RepairAction } from '../model';

interface ActionTraits {
  /**
   * - `none`: a run that stops after it has nothing to report or revert.
   * - `confirmed`: the action checks its own result.
   * - `observed`: later steps wait until `pendingChange` sees the result.
   */
  change: 'none' | 'confirmed' | 'observed';
  /** The ACL permissions of the repair token. Empty if the action bypasses Consul's API, or uses the snapshot token. */
  acl: readonly string[];
}

/** Exhaustive, so that a new action does not compile until its traits are stated. @internal */
export const ACTION_TRAITS = {
  'save-data': { change: 'confirmed', acl: [] },
  'save-snapshot': { change: 'none', acl: [] },
  'recover-peers': { change: 'confirmed', acl: [] },
  'prove-copy': { change: 'confirmed', acl: [] },
  'hold-clients': { change: 'confirmed', acl: [] },
  'release-clients': { change: 'confirmed', acl: [] },
  'delete-pods': { change: 'observed', acl: [] },
  'restore-snapshot': { change: 'confirmed', acl: [] },
  'mend-catalog': { change: 'confirmed', acl: ['node:read', 'node:write'] },
  'reconnect-clients': { change: 'confirmed', acl: [] },
  'remove-rescue': { change: 'none', acl: [] },
  'remove-peer': { change: 'observed', acl: ['operator:write'] },
  'force-leave': { change: 'observed', acl: ['operator:write'] },
  'transfer-leader': { change: 'observed', acl: ['operator:write'] },
  'delete-claim': { change: 'observed', acl: [] },
  'change-set': { change: 'observed', acl: [] },
  'check-restore': { change: 'none', acl: [] },
  'safety-backup': { change: 'none', acl: [] },
  'restore-backup': { change: 'confirmed', acl: [] },
  'restore-keys': { change: 'confirmed', acl: [] },
  'verify-restore': { change: 'confirmed', acl: [] },
  'accept-loss': { change: 'confirmed', acl: [] },
  'release-locks': { change: 'confirmed', acl: [] },
  'reconcile-nodes': { change: 'confirmed', acl: [] },
  'expand-claims': { change: 'confirmed', acl: [] },
  'take-backup': { change: 'none', acl: [] },
  'create-claims': { change: 'confirmed', acl: [] },
  'recreate-set': { change: 'observed', acl: [] },
  'set-strategy': { change: 'confirmed', acl: [] },
  'reserve-volume': { change: 'confirmed', acl: [] },
  'restore-reclaim': { change: 'confirmed', acl: [] },
  'take-snapshots': { change: 'confirmed', acl: [] },
  'delete-snapshots': { change: 'confirmed', acl: [] },
  'stage-volumes': { change: 'confirmed', acl: [] },
  'reserve-volumes': { change: 'confirmed', acl: [] },
  'swap-volumes': { change: 'confirmed', acl: [] },
  'settle-volumes': { change: 'confirmed', acl: [] },
  'check-image': { change: 'none', acl: [] },
  'prove-image': { change: 'none', acl: [] },
  'apply-settings': { change: 'observed', acl: [] },
  'add-pages': { change: 'confirmed', acl: [] },
  'renew-certificate': { change: 'confirmed', acl: [] },
  'reload-certificate': { change: 'confirmed', acl: [] },
  await: { change: 'none', acl: [] },
  verify: { change: 'confirmed', acl: ['key:read', 'key:write'] },
} as const satisfies Record<RepairAction['type'], ActionTraits>;

type Traits = typeof ACTION_TRAITS;
type Observed = {
  [T in keyof Traits]: Traits[T]['change'] extends 'observed' ? T : never;
}[keyof Traits];

/** @internal */
export function isObserved(
  action: RepairAction,
): action is Extract<RepairAction, { type: Observed }> {
  return ACTION_TRAITS[action.type]?.change === 'observed';
}
