import {
  AUTH_METHOD_ADVICE,
  CA_ADVICE,
  counted,
} from '../backups/describeChanges';
import { listNames } from '../lib/format';
import { RepairRun, RestoreWarning } from '../model';
import { operationOf } from './definitions/OPERATIONS';
import { isRestore } from './definitions/recoveries';
import { knownLosses } from './lossOfRun';
import { changedNoKey } from './progress';
import { findLoss, inPast } from './statements';

export type ByWarning = Partial<Record<RestoreWarning['code'], string>>;

/** What only an operator can do after a restore, by the warning that announced it. */
const WORK: ByWarning = {
  vault: 'Start Vault and unseal it. If Vault kept running, restart it.',
  'auth-methods': AUTH_METHOD_ADVICE,
};

/** The chart's task follows the result, and covers the auth methods. */
export function workOf({ followUp }: RepairRun['plan']): ByWarning {
  return followUp ? { vault: WORK.vault } : WORK;
}

/** Effects that may be intended, so only an operator knows whether they leave work. */
export const REVIEWS: ByWarning = {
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
    ({ code, message, count, names = [], isDataDeleted }) => {
      // The number of CA roots means nothing to a reader.
      if (code === 'ca-changes') return [CA_ADVICE];
      // A newer backend may have stored a code that this release lacks.
      const effect = isDataDeleted
        ? "Vault's data that the backup lacked was deleted. Affected"
        : (EFFECTS[code] ?? `${message} Affected`);
      const task = workOf(plan)[code] ?? REVIEWS[code];
      return [`${effect}: ${counted(count, names)}.`, ...(task ? [task] : [])];
    },
  );
}

/** The part of the accepted loss that a completed run's result omits. */
function remainingLoss(run: RepairRun): string[] {
  const { request } = run;
  const { loss } = run.plan;
  if (!loss || changedNoKey(run)) return [];
  if (isRestore(request))
    return [inPast(run, run.losses)?.join(' ') ?? loss.sentence];
  if (loss.hasOtherCopy && operationOf(request).resultNamesLoss) return [];
  if (!findLoss(run, 'unreplicated')) return [loss.sentence];
  const { isSurvivorStale, openServices: open } = loss;
  const through = open?.length ? ` to Service ${listNames(open)}` : '';
  return [
    isSurvivorStale &&
      (run.plan.survivors[0]?.isLogHidden
        ? "The surviving server's log was hidden, so their number is unknown."
        : 'An unknown number of writes from a later leader were lost.'),
    open &&
      `Client traffic${through} was not blocked, so any writes between the start of the new cluster and the restore were lost.`,
  ].flatMap(it => it || []);
}

/**
 * The losses, warnings and tasks of a completed run that its result does not
 * state. Earlier releases stored shorter results, and kept tasks in a plan's
 * notes and risks.
 */
export function caveatsOfRun(run: RepairRun): string[] {
  const { why = '' } = run;
  const { risks = [], notes = [], followUp = [] } = run.plan;
  if (run.state !== 'done') return [];
  const sentences = [
    ...remainingLoss(run),
    ...knownLosses(run),
    ...describeEffects(run),
    // `FieldManaged` has the same task as `followUp`.
    ...risks
      .filter(it => it.code !== 'FieldManaged' || followUp.length === 0)
      // The result of a restore says whether memory ran out.
      .filter(it => it.code !== 'LowMemory' || !isRestore(run.request))
      .map(it => it.sentence),
    ...(inPast(run, run.notes) ?? notes),
    ...followUp,
  ];
  // This drops only a sentence that is already shown word for word.
  return sentences.filter(
    (sentence, at) =>
      ![why, ...sentences.slice(0, at)].some(it => it.includes(sentence)),
  );
}
