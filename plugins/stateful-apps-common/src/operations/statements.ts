import { AUTH_METHOD_ADVICE } from '../backups/describeChanges';
import { RepairPlan, RepairRun, RunStatement } from '../model';

interface Wording {
  /** In the plan or the result that makes the statement. `{name}` is a value. */
  present: string;
  /** For a run that has ended. Absent if nothing is left to say. */
  past?: string;
  /** Set if a restore's comparison reports whether it happened. */
  isCompared?: true;
}

const SAVED_COPY =
  "The newest copy is now among this repair's backups, which you can download below its steps.";

/** Runs store these codes and the names of their values, so rename neither. */
const WORDS = {
  text: { present: '{text}', past: '{text}' },
  outage: { present: 'The app is down until a new pod is ready.' },
  pause: {
    present:
      '{because}. With two replicas, writes may pause during a restart, unless a third voter runs elsewhere.',
  },
  unreplicated: {
    present: 'Any writes{since} that only the lost servers had are lost.',
  },
  'survivor-lost': {
    present: `{pod} lost its data with its {lost}. ${SAVED_COPY}`,
    past: `The most up-to-date server lost its data during the repair. ${SAVED_COPY}`,
  },
  replaced: {
    present: 'The restore replaces {what} with the state of {time}.',
    past: 'The restore replaced {what} with the state of {time}, so any later changes were lost.',
  },
  siblings: {
    present:
      'The prefix does not end with "/", so it also matches other folders and keys whose names start with it.',
  },
  keys: {
    present:
      'A selected key that the backup lacks is deleted. Keys that are held as locks are left alone. Keys are written in batches, so clients can see a partial result.',
  },
  records: {
    present:
      'Keys, ACL tokens, policies and config entries that were written since then are deleted or reverted.',
  },
  'side-effects': {
    present:
      'Revoked tokens work again, newer services leave the catalog, and newer locks are lost.',
    past: 'Revoked tokens work again, newer services left the catalog, and newer locks were lost.',
    isCompared: true,
  },
  'all-tokens': {
    present:
      'The backup has no ACL tokens, so every token except a configured `initial_management` token stops working.',
    past: 'Every ACL token except a configured `initial_management` token stopped working.',
  },
  'new-tokens': {
    present:
      'A token that is not in the backup stops working, except a configured `initial_management` token.',
    past: 'Tokens that are not in the backup stopped working.',
    isCompared: true,
  },
  'auth-methods': {
    present: AUTH_METHOD_ADVICE,
    past: AUTH_METHOD_ADVICE,
    isCompared: true,
  },
  'loss-returns': {
    present:
      'Any data that was restored since that loss is lost again, and the status will report the loss.',
    past: 'Any data that was restored since that loss was lost again.',
  },
  undo: {
    present:
      'A safety backup lets you undo the restore, except for writes that arrive between that backup and the restore.',
  },
  'no-undo': {
    present: 'No safety backup is taken: you cannot undo this restore.',
    past: 'No safety backup was taken: you cannot undo this restore.',
  },
} satisfies Record<string, Wording>;

export type StatementCode = keyof typeof WORDS;

export type RunCodes = Pick<RepairRun, 'notes' | 'losses'>;

/** A planner's result. The API's plan has only the text; its run gets the codes. */
export type CodedPlan = RepairPlan & { codes?: RunCodes };

export function statement(
  code: StatementCode,
  values?: RunStatement['values'],
): RunStatement {
  return { code, ...(values && { values }) };
}

/** A sentence that reads the same before and after a run. */
export function asStatement(it: string | RunStatement): RunStatement {
  return typeof it === 'string' ? statement('text', { text: it }) : it;
}

function fillIn(template: string, { values }: RunStatement): string {
  return template.replace(/{(\w+)}/g, (_, name) => values?.[name] ?? '');
}

export function inPresent(it: RunStatement): string {
  return fillIn(WORDS[it.code as StatementCode].present, it);
}

/**
 * What is left to say after a run.
 *
 * @returns `undefined` without codes, or with a code of a later release. Show the plan's text then.
 */
export function inPast(
  { changes }: RepairRun,
  statements: RunStatement[] | undefined,
): string[] | undefined {
  if (!statements?.every(it => it.code in WORDS)) return undefined;
  return statements.flatMap(it => {
    const { past, isCompared }: Wording = WORDS[it.code as StatementCode];
    return past && !(isCompared && changes) ? fillIn(past, it) : [];
  });
}

export function findLoss({ losses }: RepairRun, code: StatementCode) {
  return losses?.find(it => it.code === code);
}
