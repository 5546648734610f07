import { AppInputs, RepairAction, RepairRun, ServerPin } from '../../model';
import { describePinChange, findChangedPin } from './pins';

const CHANGES_NOTHING = new Set<RepairAction['type'] | undefined>([
  'save-snapshot',
  'check-restore',
  'safety-backup',
  'await',
]);

/** What a small repair has begun to change, in the words of its steps. */
export function startedChanges({ plan, steps }: RepairRun): string[] {
  return plan.steps.flatMap(({ action, sentence }, index) =>
    steps[index].startedAt && !CHANGES_NOTHING.has(action?.type)
      ? [sentence]
      : [],
  );
}

/** Since when a step could be done: the end of the one before it. */
export function dueSince({ steps, approvedAt }: RepairRun, step: number) {
  return Date.parse(steps[step - 1]?.endedAt ?? approvedAt);
}

/**
 * Whether a step has been due for longer than it takes at most. Time in which
 * nobody worked on the repair does not count.
 */
export function hasTimedOut(
  run: RepairRun,
  step: number,
  { now }: AppInputs,
  limit: number,
  workedMs: number,
): boolean {
  return Math.min(Date.parse(now) - dueSince(run, step), workedMs) > limit;
}

/** Whether the point of no return has begun; nobody knows how far it came then. @public */
export function isForwardOnly({ plan, steps }: RepairRun): boolean {
  return plan.steps.some(
    ({ isPointOfNoReturn }, index) =>
      isPointOfNoReturn && steps[index].startedAt !== undefined,
  );
}

/** Whether a step is the point of no return, and all that it means is still as it was. */
export function isUntouched(
  { plan }: RepairRun,
  step: number,
  inputs: AppInputs,
): boolean {
  const { isPointOfNoReturn, action } = plan.steps[step];
  return isPointOfNoReturn === true && !findChangedPin(inputs, [action]);
}

/**
 * The servers in which a `peers.json` may lie that was not read: those that
 * were given one, and whose process is still the one of before. They would take
 * it for true at their next start, whenever that is. Where it was taken away
 * again, that is not written down.
 *
 * @param inputs - left out where the app is not seen: until the step is done,
 * any of them may be one.
 */
export function unreadPeers(
  { plan, steps }: RepairRun,
  inputs?: AppInputs,
): ServerPin[] {
  return plan.steps.flatMap(({ action }, index) => {
    const { startedAt, outcome } = steps[index];
    if (action?.type !== 'recover-peers' || !startedAt) return [];
    return action.servers.filter(server =>
      inputs ? !describePinChange(inputs, server, true) : outcome !== 'done',
    );
  });
}

/**
 * Whether there may be a leader though nobody knows what became of the step
 * that tells servers who is left. The best one reads its `peers.json` whenever
 * it starts, and leads by it. Any other that has not read its own is left to a
 * person.
 *
 * @returns what is said of it.
 */
export function mayHaveLeader(
  run: RepairRun,
  step: number,
  inputs: AppInputs,
): string | undefined {
  const { action } = run.plan.steps[step];
  if (action?.type !== 'recover-peers') return undefined;
  const [best] = action.servers;
  const unread = unreadPeers(run, inputs);
  if (unread.some(server => server !== best)) return undefined;
  return unread.length > 0
    ? `${best.pod} becomes the leader when it restarts. The next step checks that.`
    : 'All surviving servers have restarted. The next step checks for a leader.';
}

/** What the steps have left to a person, with the commands that do it. */
export function unfinishedWork({ plan, steps }: RepairRun): string {
  return steps
    .flatMap(({ outcome, notes }, index) => {
      if (outcome !== 'unfinished') return [];
      const { commands } = plan.steps[index];
      const byHand =
        commands.length > 0 && `Run manually: ${commands.join('; ')}`;
      return [notes.at(-1)?.text, byHand].flatMap(words => words || []);
    })
    .join(' ');
}
