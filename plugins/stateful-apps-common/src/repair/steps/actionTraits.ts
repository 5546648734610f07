import { FailureMode, RepairAction } from '../../model';

interface ActionTraits {
  /**
   * - `none`: a run that stops after it has nothing to report or revert.
   * - `confirmed`: the action checks its own result.
   * - `observed`: later steps wait until `pendingChange` sees the result.
   */
  change: 'none' | 'confirmed' | 'observed';
  /** Whether its duration grows with the data, so that it is overdue later. */
  isTransfer: boolean;
  /** Whether an operator can run it after the repair, with their own Consul token. */
  isDeferrable: boolean;
  /** The later step that `abortEarly` runs to revert it. */
  rollback: RepairAction['type'] | null;
  /** Set if it disturbs the app without stopping a pod: the status reasons that it causes or resolves. */
  disturbs: readonly FailureMode[] | null;
  /** The ACL permissions of the repair token. Empty if the action bypasses Consul's API, or uses the snapshot token. */
  acl: readonly string[];
}

/** Exhaustive, so that a new action does not compile until its traits are stated. */
// prettier-ignore
export const ACTION_TRAITS = {
  'save-data':          { change: 'confirmed', isTransfer: true,  isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'save-snapshot':      { change: 'none',      isTransfer: true,  isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'recover-peers':      { change: 'confirmed', isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'prove-copy':         { change: 'confirmed', isTransfer: true,  isDeferrable: false, rollback: 'remove-rescue', disturbs: null, acl: [] },
  'hold-clients':       { change: 'confirmed', isTransfer: false, isDeferrable: false, rollback: 'release-clients', disturbs: null, acl: [] },
  'release-clients':    { change: 'confirmed', isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'delete-pods':        { change: 'observed',  isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'restore-snapshot':   { change: 'confirmed', isTransfer: true,  isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'mend-catalog':       { change: 'confirmed', isTransfer: false, isDeferrable: true,  rollback: null, disturbs: null, acl: ['node:read', 'node:write'] },
  'reconnect-clients':  { change: 'confirmed', isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'remove-rescue':      { change: 'none',      isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'remove-peer':        { change: 'observed',  isTransfer: false, isDeferrable: false, rollback: null, disturbs: ['GhostPeer'], acl: ['operator:write'] },
  'force-leave':        { change: 'observed',  isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: ['operator:write'] },
  'transfer-leader':    { change: 'observed',  isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: ['operator:write'] },
  'delete-claim':       { change: 'observed',  isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'change-set':         { change: 'observed',  isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'check-restore':      { change: 'none',      isTransfer: true,  isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'safety-backup':      { change: 'none',      isTransfer: true,  isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'restore-backup':     { change: 'confirmed', isTransfer: true,  isDeferrable: false, rollback: null, disturbs: [], acl: [] },
  'restore-keys':       { change: 'confirmed', isTransfer: true,  isDeferrable: false, rollback: null, disturbs: [], acl: [] },
  'verify-restore':     { change: 'confirmed', isTransfer: true,  isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'accept-loss':        { change: 'confirmed', isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'release-locks':      { change: 'confirmed', isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'reconcile-nodes':    { change: 'confirmed', isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'expand-claims':      { change: 'confirmed', isTransfer: false, isDeferrable: false, rollback: null, disturbs: ['VolumeResizing'], acl: [] },
  'grow-claims':        { change: 'confirmed', isTransfer: true,  isDeferrable: false, rollback: null, disturbs: ['VolumeResizing', 'VolumeResizePending', 'VolumeFilling', 'VolumeFull'], acl: [] },
  'take-backup':        { change: 'none',      isTransfer: true,  isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'create-claims':      { change: 'confirmed', isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'recreate-set':       { change: 'observed',  isTransfer: false, isDeferrable: false, rollback: null, disturbs: ['Deleting', 'QuorumUnknown'], acl: [] },
  'set-strategy':       { change: 'confirmed', isTransfer: false, isDeferrable: false, rollback: null, disturbs: [], acl: [] },
  'reserve-volume':     { change: 'confirmed', isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'restore-reclaim':    { change: 'confirmed', isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'take-snapshots':     { change: 'confirmed', isTransfer: true,  isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'delete-snapshots':   { change: 'confirmed', isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'stage-volumes':      { change: 'confirmed', isTransfer: true,  isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'reserve-volumes':    { change: 'confirmed', isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'swap-volumes':       { change: 'confirmed', isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'settle-volumes':     { change: 'confirmed', isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'check-image':        { change: 'none',      isTransfer: true,  isDeferrable: false, rollback: 'remove-rescue', disturbs: null, acl: [] },
  'prove-image':        { change: 'none',      isTransfer: true,  isDeferrable: false, rollback: 'remove-rescue', disturbs: null, acl: [] },
  'apply-settings':     { change: 'observed',  isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'add-pages':          { change: 'confirmed', isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'renew-certificate':  { change: 'confirmed', isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  'reload-certificate': { change: 'confirmed', isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  await:                { change: 'none',      isTransfer: false, isDeferrable: false, rollback: null, disturbs: null, acl: [] },
  verify:               { change: 'confirmed', isTransfer: false, isDeferrable: true,  rollback: null, disturbs: null, acl: ['key:read', 'key:write'] },
} as const satisfies Record<RepairAction['type'], ActionTraits>;

type Traits = typeof ACTION_TRAITS;
type Observed = {
  [T in keyof Traits]: Traits[T]['change'] extends 'observed' ? T : never;
}[keyof Traits];

export function isObserved(
  action: RepairAction,
): action is Extract<RepairAction, { type: Observed }> {
  return ACTION_TRAITS[action.type]?.change === 'observed';
}
