import { evidence } from '../assess/checks/check';
import { RepairRun, RepairState, TimelineEntry } from '../model';

const WORDS: Record<RepairState, [reason: string, sentence: string]> = {
  running: ['RepairStarted', 'A repair was approved and has begun'],
  done: ['RepairDone', 'The repair is done'],
  stopped: ['RepairStopped', 'The repair has ended early'],
  'needs-person': [
    'RepairNeedsPerson',
    'A person has to go on with the repair',
  ],
};

/**
 * The begin or the end of a repair as an entry of the app's timeline.
 *
 * @public
 */
export function describeRepair(run: RepairRun): TimelineEntry {
  const { state, why, reason: purpose, approvedBy, approvedAt, endedAt } = run;
  const [reason, sentence] = WORDS[state];
  const more = state === 'running' ? purpose : why;
  return {
    at: endedAt ?? approvedAt,
    lane: 'action',
    reason,
    sentence: more ? `${sentence}: ${more}` : `${sentence}.`,
    initiator: approvedBy,
    evidence: [evidence(`repair/${run.id}`, 'state', state)],
  };
}
