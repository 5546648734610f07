import { counted } from '../../backups/describeChanges';
import { bringsLossBack } from '../../backups/loss';
import {
  AUTH_METHOD_ADVICE,
  CA_ADVICE,
  VAULT_DELETED,
} from '../../backups/restoreWarnings';
import {
  AppInputs,
  RepairNote,
  RepairRun,
  RestoreRequest,
  RestoreWarning,
} from '../../model';
import { oomKilledSince } from '../operations/restore/memory';
import { changedNoKey } from '../operations/restore/restoreLoss';
import { isPartial } from '../operations/restore/restoreSteps';
import { unfinishedWork } from '../steps/progress';

type ByWarning = Partial<Record<RestoreWarning['code'], string>>;

/** What only an operator can do after a restore, by the warning that announced it. */
const WORK: ByWarning = {
  vault: 'Start Vault and unseal it. If Vault kept running, restart it.',
  'auth-methods': AUTH_METHOD_ADVICE,
};

/** The chart's task follows the result, and covers the auth methods. */
function workOf({ followUp }: RepairRun['plan']): ByWarning {
  return followUp ? { vault: WORK.vault } : WORK;
}

/** Effects that may be intended, so only an operator knows whether they leave work. */
const REVIEWS: ByWarning = {
  'access-returns':
    "The backup's ACL tokens, policies and roles apply again. Revoke any that you had revoked since the backup.",
  'access-ends':
    'Access that was granted since the backup has ended. Recreate what your clients need.',
  'services-vanish':
    "Service instances that are newer than the backup left Consul's catalog. Register those without an agent again.",
  'ca-changes': CA_ADVICE,
};

/** Heads the records that a warning named. Its own message is advice for the time before the restore. */
const EFFECTS: Record<Exclude<RestoreWarning['code'], 'ca-changes'>, string> = {
  vault: 'Vault paths that now need the unseal keys of the time of the backup',
  'access-returns': 'ACL records that returned or were reverted',
  'access-ends': 'ACL records that were deleted',
  'services-vanish': 'Service instances that were deregistered',
  'locks-change':
    'Locks that changed hands or were freed, which deleted the keys of ended sessions with the behavior "delete"',
  'auth-methods': 'Auth methods whose newer logins ended',
  'held-keys': 'Locked keys that were not restored',
  'prefix-siblings': 'Other folders and keys that the prefix matched',
};

/** What a completed restore's warnings turned into, and the tasks that follow. */
export function describeEffects({ changes, plan }: RepairRun): string[] {
  return (changes?.warnings ?? []).flatMap(
    ({ code, message, count, names = [] }) => {
      // The number of CA roots means nothing to a reader.
      if (code === 'ca-changes') return [CA_ADVICE];
      // A newer backend may have stored a code that this release lacks.
      const effect = message.includes(VAULT_DELETED)
        ? "Vault's data that the backup lacked was deleted. Affected"
        : (EFFECTS[code] ?? `${message} Affected`);
      const task = workOf(plan)[code] ?? REVIEWS[code];
      return [`${effect}: ${counted(count, names)}.`, ...(task ? [task] : [])];
    },
  );
}

/** A restore of selected keys counts its own writes. A whole restore has only the comparison before it. */
function countKeys({ plan, steps, changes }: RepairRun): string | undefined {
  const at = plan.steps.findIndex(it => it.action?.type === 'restore-keys');
  if (at >= 0) return steps[at].notes.at(-1)?.text;
  const keys = changes?.keys;
  return (
    keys &&
    `Keys added: ${keys.added}, changed: ${keys.changed}, removed: ${keys.removed}.`
  );
}

/** The first sentence of a result, by what it asks of an operator. */
const OPENINGS = {
  whole: {
    work: 'The data was restored, but work is left to do.',
    review: 'The data was restored and matches the backup.',
    nothing: 'The backup was restored and verified.',
  },
  partial: {
    work: 'Keys were restored, but work is left to do.',
    review: 'The selected keys were restored and match the backup.',
    nothing: 'The selected keys were restored and verified.',
  },
  unchanged: {
    work: 'No key was changed, and work is left to do.',
    review: 'No key was changed: the selected keys already match the backup.',
    nothing: 'No key was changed: the selected keys already match the backup.',
  },
};

const STILL_LOST =
  'The backup is of the emptied cluster, so the lost data is missing. Restore a backup from before the loss, or accept the loss.';

/** The result of a restore whose steps have all ended. It says "verified" only if it asks nothing of an operator. */
export function describeResult(
  run: RepairRun,
  request: RestoreRequest,
  inputs: AppInputs | undefined,
): string {
  const notes = run.steps.flatMap(step => step.notes);
  const noted = (code: RepairNote['code']) =>
    notes.findLast(it => it.code === code)?.text;
  const warned = (texts: ByWarning) =>
    (run.changes?.warnings ?? []).map(({ code }) => texts[code]);
  const { followUp } = run.plan;
  const work = [
    bringsLossBack(run.plan.backup) && !isPartial(request) && STILL_LOST,
    ...describeOomKills(run, inputs),
    noted('keys-held'),
    noted('token-rejected'),
    ...warned(workOf(run.plan)),
  ].filter(Boolean);
  const reviews = [noted('clients-unknown'), ...warned(REVIEWS)].filter(
    Boolean,
  );
  const unfinished = unfinishedWork(run);
  const scope = isPartial(request) ? 'partial' : 'whole';
  const openings = OPENINGS[changedNoKey(run) ? 'unchanged' : scope];
  const hasWork = work.length > 0 || unfinished || followUp;
  const withoutWork = reviews.length > 0 ? 'review' : 'nothing';
  return [
    openings[hasWork ? 'work' : withoutWork],
    countKeys(run),
    ...work,
    ...reviews,
    // Last, because it ends with commands.
    unfinished,
  ]
    .filter(Boolean)
    .join(' ');
}

/** A sentence if servers ran out of memory during the restore. */
export function describeOomKills(
  { approvedAt }: RepairRun,
  inputs: AppInputs | undefined,
): string[] {
  const pods = inputs ? oomKilledSince(inputs, approvedAt) : [];
  return pods.length > 0
    ? [
        `${pods.join(', ')} ran out of memory (OOMKilled) during the restore. Raise resources.limits.memory.`,
      ]
    : [];
}
