import { describeChanges } from '../backups/describeChanges';
import { cleanText, escapeMarkdown } from '../lib/text';
import {
  AppRef,
  formatAppName,
  RepairRequest,
  RepairRun,
  RepairState,
  RestoreRequest,
} from '../model';
import { operationOf } from './definitions/OPERATIONS';
import { isQuorumRepair, isRestore } from './definitions/recoveries';
import { describeGivenUp, lossOfRun } from './lossOfRun';
import { startedChanges } from './progress';

export type Selection = Pick<RestoreRequest, 'keys' | 'prefix'>;

/** What a restore replaces, as the object of a sentence. It names no key, because every viewer reads it. */
export function describeSelection({ keys, prefix }: Selection): string {
  if (prefix?.endsWith('/')) return 'the keys under the selected prefix';
  if (prefix !== undefined)
    return 'all keys that start with the selected prefix';
  if (keys === undefined) return 'all data';
  return keys.length === 1 ? 'the selected key' : `${keys.length} keys`;
}

/** Names a request as a lower-case verb phrase, such as "scale to 5 replicas". */
export function nameRepair(
  request: RepairRequest,
  { name }: Pick<AppRef, 'name'>,
): string {
  if (isRestore(request) && (request.keys || request.prefix))
    return `restore ${describeSelection(request)} from backup ${request.backup}`;
  const ordinal = 'ordinal' in request ? request.ordinal : undefined;
  const target = ordinal === undefined ? name : `${name}-${ordinal}`;
  const values = new Map(Object.entries({ ...request, app: name, target }));
  return (operationOf(request).phrase ?? request.repair)
    .replace(/( as | ?){(\w+)}/g, (_, lead, key) =>
      (values.get(key) ?? '') === '' ? '' : `${lead}${values.get(key)}`,
    )
    .replace(/ 1 replicas$/, ' 1 replica');
}

/** The name of a run's operation, to start a heading or a sentence. */
export function titleOfRun({
  request,
  ref,
}: Pick<RepairRun, 'request' | 'ref'>): string {
  return nameRepair(request, ref).replace(/^./, first => first.toUpperCase());
}

const MAX_LENGTH = 2_000;

const STATES: Record<RepairState, string> = {
  running: 'The operation is still running',
  done: 'The operation is done',
  stopped: 'The operation stopped early and left no partial changes',
  'needs-person': 'Action required: continue the operation manually',
};

/**
 * A stopped maintenance operation is not rolled back; its `why` lists what
 * remains.
 */
function endOf(run: RepairRun): string {
  const { request, state } = run;
  const isHalfDone = isQuorumRepair(request)
    ? describeGivenUp(run) !== undefined
    : startedChanges(run).length > 0;
  return state === 'stopped' && isHalfDone
    ? 'The operation stopped early'
    : STATES[state];
}

/**
 * The report of a repair as Markdown: the state before, the steps, the outcome
 * and the data loss. Timestamps are in UTC.
 *
 * Pure; does not throw.
 */
export function describeRun(run: RepairRun): string {
  const { ref, plan, why, approvedAt, endedAt } = run;
  const where = formatAppName(ref);
  const { highest } = plan.loss ?? {};
  const parts = [
    `# ${literal(titleOfRun(run))}: ${literal(where)}`,
    `**${endOf(run)}.**${why ? ` ${literal(why)}` : ''}`,
    `Approved by ${literal(run.approvedBy)} at ${utc(approvedAt)}${
      endedAt ? `, ended after ${duration(approvedAt, endedAt)}` : ''
    }. Reason: ${literal(run.reason)}`,
    'Timestamps are in UTC.',
    '## Before',
    list([
      ...plan.survivors.map(({ name, lastIndex, lastTerm, isLogHidden }) =>
        isLogHidden
          ? `${literal(name)} had data, but its Raft log could not be read.`
          : `${literal(name)} had all Raft entries up to index ${lastIndex} of term ${lastTerm}.`,
      ),
      ...(highest
        ? [
            `The highest observed index was ${highest.lastIndex} of term ${highest.lastTerm}, on ${literal(ref.name)}-${highest.ordinal} at ${utc(highest.at)}.`,
          ]
        : []),
      // All prechecks passed, or the repair would not have started.
      ...plan.guards.map(({ sentence }) => literal(sentence)),
    ]),
    ...changesOf(run),
    '## Steps',
    ...(plan.why ? [`The approved plan said: ${literal(plan.why)}`] : []),
    plan.steps.map((_step, index) => stepOf(run, index)).join('\n'),
    '## After',
    literal(lastSeen(run)),
    '## Data loss',
    literal(lossOfRun(run)),
  ];
  return `${parts.filter(Boolean).join('\n\n')}\n`;
}

/** What a restore changed, unless it ended before its first write. */
function changesOf({ changes, state }: RepairRun): string[] {
  if (!changes || state === 'stopped') return [];
  const { warnings, records } = describeChanges(changes);
  const lines = [
    ...warnings.map(text => `**Warning:** ${literal(text)}`),
    ...records.map(literal),
  ];
  return [
    '## Changes',
    'As compared just before the first write. The steps say what was done.',
    lines.length > 0 ? list(lines) : 'The cluster already matched the backup.',
  ];
}

/** The last note describes the final state. */
function lastSeen({ steps }: RepairRun): string {
  const notes = steps.flatMap(step => step.notes);
  return notes.at(-1)?.text ?? 'Nothing was recorded.';
}

function stepOf({ plan, steps }: RepairRun, index: number): string {
  const { startedAt, endedAt, outcome, notes = [] } = steps[index] ?? {};
  let state = 'not started';
  if (startedAt) state = `started at ${utc(startedAt)}`;
  if (startedAt && endedAt) {
    state += `, ${outcome ?? 'ended'} after ${duration(startedAt, endedAt)}`;
  }
  const marker = `${index + 1}. `;
  // Markdown nests a list only if it is indented to the item's text.
  const indent = ' '.repeat(marker.length);
  return [
    `${marker}${literal(plan.steps[index].sentence)} _${state}_`,
    ...notes.map(({ at, text }) => `${indent}- ${utc(at)} ${literal(text)}`),
  ].join('\n');
}

function list(lines: string[]): string {
  return lines.map(line => `- ${line}`).join('\n');
}

function literal(text: string): string {
  return escapeMarkdown(cleanText(text, MAX_LENGTH));
}

function utc(instant: string): string {
  return instant.replace('T', ' ').replace(/(\.\d+)?Z$/, '');
}

function duration(from: string, to: string): string {
  const seconds = Math.max(
    0,
    Math.round((Date.parse(to) - Date.parse(from)) / 1_000),
  );
  return seconds < 60
    ? `${seconds} s`
    : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}
