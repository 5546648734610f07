import {
  CreateAppResult,
  DeleteAppResult,
  nameObject,
  RepairRun,
  RepairState,
  TimelineEntry,
  titleOfRun,
} from '../common';
import { evidence } from '../status/evidence';

const MAX_OBJECTS = 20;

/** A user's request to create or delete an app, and its result. */
export interface Action {
  type: 'create' | 'delete';
  result: CreateAppResult | DeleteAppResult;
  /** Entity reference of the user who requested it. */
  initiator?: string;
  /** When it ended, ISO 8601. */
  at: string;
}

/** The timeline entry for an action, or `undefined` if it changed nothing. */
export function describeAction({
  type,
  result,
  initiator,
  at,
}: Action): TimelineEntry | undefined {
  const { outcome, changes, failure, dryRun } = result;
  const done = changes.filter(
    ({ change }) => change !== 'unchanged' && change !== 'kept',
  );
  // A deletion that is refused leaves the app as it is.
  if (dryRun || (done.length === 0 && (!failure || type === 'delete')))
    return undefined;
  const isNew = done.some(
    ({ change, object }) =>
      change === 'created' && object.kind === 'StatefulSet',
  );
  const [reason, verb] = wordsFor(type, isNew);
  const objects = done.length === 1 ? '1 object' : `${done.length} objects`;
  const end =
    outcome === 'done' || !failure
      ? ''
      : ` It failed partway, at ${nameObject(failure.object)}: ${failure.message}`;
  return {
    at,
    lane: 'action',
    reason,
    sentence: `The app was ${verb}: ${objects}.${end}`,
    ...(initiator && { initiator }),
    evidence: done
      .slice(0, MAX_OBJECTS)
      .map(({ object, change }) =>
        evidence(`${object.kind}/${object.name}`, 'change', change),
      ),
  };
}

function wordsFor(
  type: Action['type'],
  isNew: boolean,
): [reason: string, verb: string] {
  if (type === 'delete') return ['AppDeleted', 'deleted'];
  return isNew ? ['AppCreated', 'created'] : ['AppChanged', 'changed'];
}

const WORDS: Record<RepairState, [reason: string, word: string]> = {
  running: ['RepairStarted', 'started'],
  done: ['RepairDone', 'done'],
  stopped: ['RepairStopped', 'stopped early'],
  'needs-person': ['RepairNeedsPerson', 'action required'],
};

/** The timeline entry for the start or end of a repair. */
export function describeRepair(run: RepairRun): TimelineEntry {
  const { state, why, reason: purpose, approvedBy, approvedAt, endedAt } = run;
  const [reason, word] = WORDS[state];
  const more =
    state === 'running' ? `Reason: ${purpose.replace(/[^.!?]$/, '$&.')}` : why;
  return {
    at: endedAt ?? approvedAt,
    lane: 'action',
    reason,
    sentence: `${titleOfRun(run)}: ${word}.${more ? ` ${more}` : ''}`,
    initiator: approvedBy,
    evidence: [evidence(`repair/${run.id}`, 'state', state)],
  };
}
