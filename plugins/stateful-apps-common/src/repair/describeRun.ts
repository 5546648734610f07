import { cleanText, escapeMarkdown } from '../lib/text';
import { AppRef, RepairRequest, RepairRun, RepairState } from '../model';
import { lossOfRun } from './dataLoss';
import { describeSelection } from './restore/restoreSteps';
import { startedChanges } from './transitions/progress';

/**
 * What was asked for, in a few words that can follow "Repair:" and begin no
 * sentence.
 *
 * @public
 */
export function nameRepair(
  request: RepairRequest,
  { name }: Pick<AppRef, 'name'>,
): string {
  switch (request.repair) {
    case 'quorum':
      return 'get the lost quorum back';
    case 'remove-peer':
      return `take the voter ${request.nodeId} out of raft`;
    case 'force-leave':
      return `take the failed member ${request.member} out`;
    case 'restart-pod':
      return `restart ${name}-${request.ordinal}`;
    case 'refresh-volume':
      return `start ${name}-${request.ordinal} anew on an empty volume`;
    case 'release-pod':
      return `let ${name}-${request.ordinal} go from its lost node`;
    case 'recreate-claim':
      return `make the claim of ${name}-${request.ordinal} anew`;
    case 'free-rollout':
      return 'free the roll-out that is stuck';
    case 'restart':
      return 'restart all pods, one after another';
    case 'scale':
      return `change the size to ${request.replicas}`;
    case 'roll-back':
      return 'go back to the revision before';
    case 'restore':
      return `restore ${describeSelection(request)} from backup ${
        request.backup
      }`;
    default:
      return (request satisfies never as RepairRequest).repair;
  }
}

const MAX_LENGTH = 2_000;

const STATES: Record<RepairState, string> = {
  running: 'It still runs',
  done: 'It is done',
  stopped: 'It ended early, and nothing is left half done',
  'needs-person': 'It ended, and a person has to go on',
};

/** What a small repair has begun stays, and its `why` names it. */
function endOf(run: RepairRun): string {
  const { request, state } = run;
  const isHalfDone =
    request.repair !== 'quorum' && startedChanges(run).length > 0;
  return state === 'stopped' && isHalfDone ? 'It ended early' : STATES[state];
}

/**
 * The report of a repair as a Markdown document, for those who were not there:
 * how it stood before, what was done, how it ended, and what is lost. Instants
 * are UTC.
 *
 * Pure; does not throw.
 *
 * @public
 */
export function describeRun(run: RepairRun): string {
  const { ref, plan, why, approvedAt, endedAt } = run;
  const where = `${ref.namespace}/${ref.name} on ${ref.cluster}`;
  const parts = [
    `# Repair of ${literal(where)}: ${literal(nameRepair(run.request, ref))}`,
    `**${endOf(run)}.**${why ? ` ${literal(why)}` : ''}`,
    `Approved by ${literal(run.approvedBy)} at ${utc(approvedAt)}${
      endedAt ? `, ended after ${duration(approvedAt, endedAt)}` : ''
    }. Reason: ${literal(run.reason)}`,
    'Instants are UTC.',
    '## Before',
    list([
      ...plan.survivors.map(
        ({ name, lastIndex, lastTerm }) =>
          `${literal(
            name,
          )} had everything up to entry ${lastIndex} of term ${lastTerm}.`,
      ),
      // All of them held, or it had not begun.
      ...plan.guards.map(({ sentence }) => literal(sentence)),
    ]),
    '## Steps',
    ...(plan.why ? [literal(plan.why)] : []),
    plan.steps.map((_step, index) => stepOf(run, index)).join('\n'),
    '## After',
    literal(lastSeen(run)),
    '## Lost or not',
    literal(lossOfRun(run)),
  ];
  return `${parts.filter(Boolean).join('\n\n')}\n`;
}

/** What was noted last is how it was left. */
function lastSeen({ steps }: RepairRun): string {
  const notes = steps.flatMap(step => step.notes);
  return notes.at(-1)?.text ?? 'Nothing was noted.';
}

function stepOf({ plan, steps }: RepairRun, index: number): string {
  const { startedAt, endedAt, outcome, notes = [] } = steps[index] ?? {};
  let state = 'not begun';
  if (startedAt) state = `begun at ${utc(startedAt)}`;
  if (startedAt && endedAt) {
    state += `, ${outcome ?? 'ended'} after ${duration(startedAt, endedAt)}`;
  }
  const marker = `${index + 1}. `;
  // What belongs to an item of a list begins where the item's text does.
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
