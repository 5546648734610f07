import { listNames } from '../lib/format';
import { RepairPlan, RepairRun } from '../model';
import { isRestore } from './definitions/recoveries';
import { changedNoKey, isForwardOnly, stepOf } from './progress';
import { findLoss, inPast } from './statements';

/**
 * Describes what a repair is known to have lost. The plan's loss becomes real
 * only at the point of no return.
 */
export function lossOfRun(run: RepairRun): string {
  const { plan, state, steps } = run;
  const { loss } = plan;
  if (!loss) return 'Nothing is lost: no step could lose any data.';
  const isDecided = plan.steps.some(step => step.isPointOfNoReturn)
    ? isForwardOnly(run)
    : steps.some(({ startedAt }) => startedAt);
  if (!isDecided) {
    const survivor = findLoss(run, 'survivor-lost');
    if (survivor) return inPast(run, [survivor])![0];
    const givenUp = describeGivenUp(run);
    if (givenUp) return `${givenUp} It changed no surviving server.`;
    return state === 'running'
      ? 'Nothing is lost so far: no step that could lose data has started.'
      : 'The repair lost nothing: it ended before any step that could lose data.';
  }
  if (changedNoKey(run)) return 'Nothing was lost: no key was changed.';
  // A restore discards data by design, and the Raft log does not count it.
  if (isRestore(run.request)) return loss.sentence;
  const known = knownLosses(run);
  return [
    ...(known.length > 0 ? known : ['No entry is known to be lost.']).filter(
      sentence => !loss.sentence.includes(sentence),
    ),
    loss.sentence,
  ].join(' ');
}

/** The losses that the plan counted or a step observed, one sentence each. */
export function knownLosses(run: RepairRun): string[] {
  const { atLeast = 0 } = run.plan.loss ?? {};
  return [
    ...(atLeast > 0 ? [`At least ${count(atLeast)} lost.`] : []),
    ...seenLost(run),
  ];
}

/** A step's last loss note supersedes its earlier ones. */
function seenLost({ steps }: RepairRun): string[] {
  return steps.flatMap(({ notes }) =>
    notes.flatMap(({ isLoss, text }) => (isLoss ? [text] : [])).slice(-1),
  );
}

export function count(entries: number): string {
  return entries === 1 ? '1 Raft entry is' : `${entries} Raft entries are`;
}

/** What a plan deletes on dead hosts. */
export function targetsOf({ steps }: RepairPlan) {
  return steps.flatMap(({ action }) =>
    action?.type === 'give-up-hosts'
      ? [
          ...action.claims.map(it => ({
            name: `PVC ${it.claim}`,
            uid: it.claimUid,
          })),
          ...action.heldPods.map(it => ({
            name: `pod ${it.pod}`,
            uid: it.podUid,
          })),
        ]
      : [],
  );
}

/** What a run that ends early cannot roll back, if it has started to give up dead hosts. */
export function describeGivenUp(run: RepairRun): string | undefined {
  const { startedAt, outcome } = stepOf(run, 'give-up-hosts') ?? {};
  if (!startedAt) return undefined;
  const names = listNames(targetsOf(run.plan).map(it => it.name));
  return `The repair ${outcome === 'done' ? 'has' : 'may have'} deleted ${names}, which cannot be undone.`;
}
