// Converts what releases up to 0.10.0 store as text. The sentences are a storage
// format: never reword them here. Any other sentence is kept as text.
import {
  RepairNote,
  RepairPlan,
  RepairRequest,
  RunStatement,
} from '@stateful-apps/backstage-plugin-common';
import {
  asStatement,
  CodedPlan,
  describeSelection,
  statement,
  StatementCode,
} from '@stateful-apps/backstage-plugin-common/internal';
import { JournalNote, selectsKeys } from './restricted';

/** Regular expressions, whose groups are the values. */
type Patterns = Partial<Record<StatementCode, string>>;

const NOTES: Patterns = {
  outage: '^The app is down until a new pod is ready.$',
  pause:
    '^(?<because>.*). With two replicas, writes may pause during a restart, unless a third voter runs elsewhere.$',
};

const RESTORE_LOSSES = {
  replaced:
    '^The restore replaces (?<what>.+?) with the state of (?<time>[^.]+(\\.\\d+)?Z)\\.',
  siblings:
    'The prefix does not end with "/", so it also matches other folders and keys whose names start with it.',
  keys: 'A selected key that the backup lacks is deleted. Keys that are held as locks are left alone. Keys are written in batches, so clients can see a partial result.',
  records:
    'Keys, ACL tokens, policies and config entries that were written since then are deleted or reverted.',
  'side-effects':
    'Revoked tokens work again, newer services leave the catalog, and newer locks are lost.',
  'all-tokens':
    'The backup has no ACL tokens, so every token except a configured `initial_management` token stops working.',
  'new-tokens':
    'A token that is not in the backup stops working, except a configured `initial_management` token.',
  'auth-methods':
    'After the restore, restart everything that logged in through an auth method since the backup, such as client agents, catalog sync, the connect injector, gateways and pods with sidecars. The restored auth methods trust the installation that the backup is from.',
  'loss-returns':
    'Any data that was restored since that loss is lost again, and the status will report the loss.',
  undo: 'A safety backup lets you undo the restore, except for writes that arrive between that backup and the restore.',
  'no-undo': 'No safety backup is taken: you cannot undo this restore.',
} satisfies Patterns;

const RESULT_LOSSES: Patterns = {
  unreplicated: 'that only the lost servers had are lost.',
  'survivor-lost':
    "The newest copy is now among this repair's backups, which you can download below its steps.",
};

const STEP_NOTES = new Map<string, RepairNote['code']>([
  ['All have the same peers.json now.', 'peers-staged'],
  [
    'No server has read its peers.json: each is taken away again.',
    'peers-unstaged',
  ],
  ['Every server has what was restored.', 'restore-verified'],
  ['The obstacle is no longer reported.', 'obstacle-gone'],
]);

const VAULT_DELETED = "The backup lacks Vault's data, so that data is deleted.";

function parse(text: string, patterns: Patterns): RunStatement[] {
  for (const [code, pattern] of Object.entries(patterns)) {
    const found = new RegExp(pattern).exec(text);
    if (found)
      return [
        ...parse(text.slice(0, found.index), patterns),
        statement(code as StatementCode, found.groups && { ...found.groups }),
        ...parse(text.slice(found.index + found[0].length), patterns),
      ];
  }
  return text.trim() ? [asStatement(text.trim())] : [];
}

/** Some releases named the selected keys in the plan's sentences, which every viewer reads. */
function withoutKeyNames(plan: RepairPlan, request: RepairRequest): RepairPlan {
  if (!selectsKeys(request)) return plan;
  const name = request.prefix ?? request.keys?.[0];
  const reword = <T extends { sentence: string }>(it: T): T => ({
    ...it,
    sentence: ['the keys under', 'all keys that start with', 'the key']
      .reduce(
        (text, lead) =>
          text.replace(`${lead} "${name}"`, describeSelection(request)),
        it.sentence,
      )
      .replace(
        `The prefix does not end with "/", so it matches not only "${name}/" but also names such as "${name}2/".`,
        RESTORE_LOSSES.siblings,
      ),
  });
  const { steps, loss } = plan;
  return {
    ...plan,
    steps: steps.map(reword),
    ...(loss && { loss: reword(loss) }),
  };
}

export function convertPlan(
  stored: RepairPlan,
  request: RepairRequest,
): CodedPlan {
  const plan = withoutKeyNames(stored, request);
  const notes = plan.notes?.flatMap(it => parse(it, NOTES));
  const losses =
    plan.backup && parse(plan.loss?.sentence ?? '', RESTORE_LOSSES);
  return {
    ...plan,
    codes: { ...(notes && { notes }), ...(losses && { losses }) },
  };
}

export function convertResult(why: string): RunStatement[] {
  return parse(why, RESULT_LOSSES).filter(it => it.code !== 'text');
}

export function convertNote(note: JournalNote): JournalNote {
  for (const warning of note.restricted?.changes?.warnings ?? [])
    if (warning.message.includes(VAULT_DELETED)) warning.isDataDeleted = true;
  const code = note.code ?? STEP_NOTES.get(note.text);
  return code ? { ...note, code } : note;
}
