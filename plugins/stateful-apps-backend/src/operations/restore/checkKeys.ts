import {
  KeySelection,
  RestoreChanges,
} from '@stateful-apps/backstage-plugin-common';
import {
  KeyLimits,
  whyNotWritable,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  compareState,
  changes as recordChanges,
  SnapshotState,
} from '@stateful-apps/engine/backups';
import chunk from 'lodash/chunk';
import groupBy from 'lodash/groupBy';
import { digestSnapshot } from '../../consulBackups/archive/contents';
import { ActionContext } from '../actions/ActionContext';
import {
  digestLive,
  OpenBackup,
  pickServer,
  runInLeader,
} from '../actions/backupSource';
import { noteWithNames } from './report';

/** Consul's limit for one request to check permissions. */
const BATCH = 64;

const MAX_CAUSES = 5;

/** The keys that must change to match the backup. */
export interface KeyPlan {
  /** Each with the `ModifyIndex` that it was read at, or 0 if it does not exist. */
  writes: Map<string, number>;
  deletes: Map<string, number>;
  /** Keys that differ, but are held as locks. */
  held: string[];
}

/** Keys that already match are left out, so that their watchers do not fire. */
export function planKeys(saved: SnapshotState, live: SnapshotState): KeyPlan {
  const plan: KeyPlan = { writes: new Map(), deletes: new Map(), held: [] };
  const current = live.records.keys;
  for (const [key, change] of recordChanges(saved.records.keys, current)) {
    const index = current.get(key)?.modifyIndex ?? 0;
    if (live.locks.has(key)) plan.held.push(key);
    else plan[change === 'removed' ? 'deletes' : 'writes'].set(key, index);
  }
  return plan;
}

/** The refusal of a selection that matches no key on either side. */
export function describeEmptySelection({ prefix }: KeySelection): string {
  return prefix === undefined
    ? 'Neither the backup nor the cluster has any of the selected keys. Check their names, which are case-sensitive.'
    : 'No key in the backup or in the cluster starts with the prefix, which is case-sensitive. Check its spelling.';
}

/**
 * Plans a restore of selected keys, and proves that Consul can take each
 * change. Changes nothing.
 *
 * @throws Error that says why keys cannot be restored. A restricted note names them.
 */
export async function checkKeys(
  context: ActionContext,
  backup: OpenBackup,
  selection: KeySelection,
): Promise<{
  saved: SnapshotState;
  plan: KeyPlan;
  limits: KeyLimits;
  changes: RestoreChanges;
  /** The bytes of each value to write. */
  sizes: number[];
}> {
  const limits: KeyLimits = JSON.parse(
    await runInLeader(context, { command: 'read-key-limits' }),
  );
  const causes = new Map<string, string>();
  const sizeOf = new Map<string, number>();
  const saved = await digestSnapshot(
    backup.read(),
    selection,
    ({ key, value }) => {
      sizeOf.set(key, value.length);
      const cause = whyNotWritable(key, value.length, limits);
      if (cause) causes.set(key, cause);
    },
  );
  const live = await digestLive(context, selection);
  const plan = planKeys(saved, live);
  const keys = [...plan.writes.keys(), ...plan.deletes.keys()];
  for (const key of [...saved.unaddressableKeys, ...live.unaddressableKeys]) {
    causes.set(
      key,
      'its name is not UTF-8, or it is in an Enterprise namespace',
    );
  }
  for (const key of await deniedKeys(context, keys)) {
    causes.set(key, 'the snapshotToken lacks key:write for it');
  }
  const refused = keys.filter(key => causes.has(key));
  if (refused.length > 0) {
    const byCause = Object.entries(groupBy(refused, key => causes.get(key)));
    throw new Error(
      await noteWithNames(context, count =>
        [
          `Selected keys that cannot be restored: ${refused.length}.`,
          ...byCause
            .slice(0, MAX_CAUSES)
            .map(([cause, names]) => `${count(names)}: ${cause}.`),
          'Select other keys, or restore the whole backup.',
        ].join(' '),
      ),
    );
  }
  const changes = compareState(saved, live, selection);
  const sizes = [...plan.writes.keys()].map(key => sizeOf.get(key) ?? 0);
  return { saved, plan, limits, changes, sizes };
}

/** A token with `acl = "write"` can take snapshots without being allowed to write every key. */
async function deniedKeys(
  context: ActionContext,
  all: string[],
): Promise<string[]> {
  const probe = context.inputs()?.probes.get(pickServer(context).podUid);
  if (probe?.kind === 'consul' && probe.config?.acl === false) return [];
  const denied: string[] = [];
  for (const keys of chunk(all, BATCH)) {
    const positions: number[] = JSON.parse(
      await runInLeader(context, { command: 'check-keys', keys }),
    );
    denied.push(...positions.map(at => keys[at]));
  }
  return denied;
}
