import { AUTH_METHOD_ADVICE, CA_ADVICE } from '../../backups/restoreWarnings';
import { AppInputs, RepairNote, RepairRun, RestoreWarning } from '../../model';
import { oomKilledSince } from '../operations/restore/memory';
import { unfinishedWork } from '../steps/progress';

type ByWarning = Partial<Record<RestoreWarning['code'], string>>;

/** What only an operator can do after a restore, by the warning that announced it. */
const WORK: ByWarning = {
  vault: 'Start Vault and unseal it. If Vault kept running, restart it.',
  'auth-methods': AUTH_METHOD_ADVICE,
};

/** Effects that may be intended, so only an operator knows whether they leave work. */
const REVIEWS: ByWarning = {
  'access-returns':
    "The backup's ACL tokens, policies and roles apply again. Revoke any that you had revoked since the backup.",
  'access-ends':
    'Access that was granted since the backup has ended. Recreate what your clients need.',
  'services-vanish':
    'Service instances that are newer than the backup left the catalog. Register those without an agent again.',
  'ca-changes': CA_ADVICE,
};

/** The result of a restore whose steps have all ended. It says "verified" only if it asks nothing of an operator. */
export function describeResult(
  run: RepairRun,
  inputs: AppInputs | undefined,
): string {
  const notes = run.steps.flatMap(step => step.notes);
  const noted = (code: RepairNote['code']) =>
    notes.findLast(it => it.code === code)?.text;
  const warned = (texts: ByWarning) =>
    (run.changes?.warnings ?? []).map(({ code }) => texts[code]);
  // The chart's task follows the result, and covers the auth methods.
  const { followUp } = run.plan;
  const work = [
    ...describeOomKills(run, inputs),
    noted('keys-held'),
    noted('token-rejected'),
    ...warned(followUp ? { vault: WORK.vault } : WORK),
  ].filter(Boolean);
  const reviews = [noted('clients-unknown'), ...warned(REVIEWS)].filter(
    Boolean,
  );
  // Last, because it ends with commands.
  const unfinished = unfinishedWork(run);
  const details = [...work, ...reviews, unfinished].join(' ').trim();
  if (work.length > 0 || unfinished || followUp)
    return `The data was restored, but work is left to do. ${details}`.trim();
  return details
    ? `The data was restored and matches the backup. ${details}`
    : 'The backup was restored and verified.';
}

/** A sentence if servers ran out of memory during the restore. */
export function describeOomKills(
  { approvedAt }: RepairRun,
  inputs: AppInputs | undefined,
): string[] {
  const pods = inputs ? oomKilledSince(inputs, approvedAt) : [];
  return pods.length > 0
    ? [
        `${pods.join(
          ', ',
        )} ran out of memory (OOMKilled) during the restore. Raise resources.limits.memory.`,
      ]
    : [];
}
