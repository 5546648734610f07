import { describeBackupTime } from '../backups/backupTime';
import { AUTH_METHOD_ADVICE } from '../backups/describeChanges';
import { RepairPlan, RepairRun, RestoreRequest } from '../model';

export type Backup = NonNullable<RepairPlan['backup']>;

/** What a plan announces, and what is left to say after the restore. */
interface Wording {
  before: string;
  after?: string;
  /** Set if the run's comparison reports whether it happened. */
  isCompared?: true;
}

export const WORDS = {
  keys: {
    before:
      'A selected key that the backup lacks is deleted. Keys that are held as locks are left alone. Keys are written in batches, so clients can see a partial result.',
  },
  records: {
    before:
      'Keys, ACL tokens, policies and config entries that were written since then are deleted or reverted.',
  },
  sideEffects: {
    before:
      'Revoked tokens work again, newer services leave the catalog, and newer locks are lost.',
    after:
      'Revoked tokens work again, newer services left the catalog, and newer locks were lost.',
    isCompared: true,
  },
  allTokens: {
    before:
      'The backup has no ACL tokens, so every token except a configured `initial_management` token stops working.',
    after:
      'Every ACL token except a configured `initial_management` token stopped working.',
  },
  newTokens: {
    before:
      'A token that is not in the backup stops working, except a configured `initial_management` token.',
    after: 'Tokens that are not in the backup stopped working.',
    isCompared: true,
  },
  authMethods: {
    before: AUTH_METHOD_ADVICE,
    after: AUTH_METHOD_ADVICE,
    isCompared: true,
  },
  lossReturns: {
    before:
      'Any data that was restored since that loss is lost again, and the status will report the loss.',
    after: 'Any data that was restored since that loss was lost again.',
  },
  undo: {
    before:
      'A safety backup lets you undo the restore, except for writes that arrive between that backup and the restore.',
  },
  noUndo: {
    before: 'No safety backup is taken: you cannot undo this restore.',
    after: 'No safety backup was taken: you cannot undo this restore.',
  },
} satisfies Record<string, Wording>;

export function replacement(request: RestoreRequest, backup: Backup): Wording {
  const what = `${describeSelection(request)} with the state of ${describeBackupTime(backup)}`;
  return {
    before: `The restore replaces ${what}.`,
    after: `The restore replaced ${what}, so any later changes were lost.`,
  };
}

/** Whether a restore of selected keys wrote and deleted none. @internal */
export function changedNoKey({ steps }: RepairRun): boolean {
  return steps.some(({ notes }) =>
    notes.some(it => it.code === 'keys-unchanged'),
  );
}

/**
 * The accepted loss after the restore. A run stores it only as text, so a
 * sentence without a known wording stays as it is.
 */
export function describePastLoss(
  { plan: { backup, loss }, changes }: RepairRun,
  request: RestoreRequest,
): string | undefined {
  if (!backup || !loss) return loss?.sentence;
  const wordings: Wording[] = [
    replacement(request, backup),
    ...Object.values(WORDS),
  ];
  // The past wording of the selection already says that it is a prefix.
  const siblings = describeSiblings(request);
  if (siblings) wordings.push({ before: siblings });
  let text = ` ${loss.sentence}`;
  for (const { before, after, isCompared } of wordings) {
    const isNeeded = after && !(isCompared && changes);
    text = text.split(` ${before}`).join(isNeeded ? ` ${after}` : '');
  }
  return text.trim();
}

export function describeSiblings({
  prefix,
}: RestoreRequest): string | undefined {
  return prefix === undefined || prefix.endsWith('/')
    ? undefined
    : 'The prefix does not end with "/", so it also matches other folders and keys whose names start with it.';
}

export type Selection = Pick<RestoreRequest, 'keys' | 'prefix'>;

/** What a restore replaces, as the object of a sentence. It names no key, because every viewer reads it. */
export function describeSelection({ keys, prefix }: Selection): string {
  if (prefix?.endsWith('/')) return 'the keys under the selected prefix';
  if (prefix !== undefined)
    return 'all keys that start with the selected prefix';
  if (keys === undefined) return 'all data';
  return keys.length === 1 ? 'the selected key' : `${keys.length} keys`;
}
