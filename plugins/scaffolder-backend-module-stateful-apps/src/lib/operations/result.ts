import {
  AppRef,
  AppView,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import {
  appLink,
  caveatsOfRun,
  describeRun,
  formatAppName,
  isQuorumRepair,
  isRestore,
  lossAtStake,
  lossOfRun,
  undoOf,
  withCountsOnly,
  withoutStoredOutput,
} from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod/v3';
import { joinLinks, markdownLink, toMarkdown } from '../markdown';
import { repairPath, runPath } from './links';

/** Users who may neither read logs nor compare backups can read a task's log and output. */
export function forEveryReader(run: RepairRun): RepairRun {
  return withCountsOnly(withoutStoredOutput(run));
}

/** The output that a template shows first. */
export const summaryShape = {
  summary: z
    .string()
    .describe(
      'What happened, what was lost and a link to the app, as Markdown',
    ),
};

/** The input of a step that follows a run. */
export const earlierResultShape = {
  earlierResult: z
    .string()
    .optional()
    .describe(
      "An earlier step's summary. A failed task shows no output, so this step's error repeats it",
    ),
};

/** A Markdown link to the app's own page, which exists with or without an entity. */
export function linkToApp(ref: AppRef, appUrl: string): string {
  return markdownLink(
    `Open ${formatAppName(ref)}`,
    `${appUrl}${appLink(ref, undefined)}`,
  );
}

function nounOf({ request }: RepairRun): string {
  if (isQuorumRepair(request)) return 'repair';
  return isRestore(request) ? 'restore' : 'operation';
}

/** Opens the result of a run that had ended before a retried or recovered task came back to it. */
export function describeOldRun(run: RepairRun): string {
  return `This attempt changed nothing: the ${nounOf(run)} had ended before it began. ${describeApproval(run)} For a new one, start the template again.`;
}

function describeApproval({
  approvedBy,
  approvedAt,
  endedAt,
}: RepairRun): string {
  const end = endedAt ? `, and ended at ${endedAt}` : '';
  return `Approved by ${approvedBy} at ${approvedAt}${end}.`;
}

/** The output `report`. */
export function reportRun(run: RepairRun, isOld?: boolean): string {
  const opening = isOld ? `${toMarkdown(describeOldRun(run))}\n\n` : '';
  return `${opening}${describeRun(run)}`;
}

/**
 * The output `summary`, for a completed run or for a sentence on why none ran.
 *
 * @param isOld - whether the run had ended before this attempt began.
 */
export function summarize(
  ref: AppRef,
  result: RepairRun | string,
  appUrl: string,
  isOld?: boolean,
): string {
  const app = linkToApp(ref, appUrl);
  if (typeof result === 'string') return `${toMarkdown(result)}\n\n${app}`;
  // Undoing an old restore would also discard what was written since.
  const undo = !isOld && undoOf(result);
  const links = [
    markdownLink(
      `Open the ${nounOf(result)}`,
      `${appUrl}${runPath(ref, result.id)}`,
    ),
    undo &&
      markdownLink(
        'Undo the restore',
        `${appUrl}${repairPath({ ref, entityRefs: [] }, undo)}`,
      ),
    app,
  ];
  const [outcome, ...details] = describeDone(forEveryReader(result));
  // With task recovery, Retry skips a finished step and shows its stored summary. So each names its time.
  const paragraphs = isOld
    ? [
        describeOldRun(result),
        `Its result at that time: ${outcome}`,
        ...details,
      ]
    : [outcome, ...details, describeApproval(result)];
  return [...paragraphs.map(toMarkdown), joinLinks(links)].join('\n\n');
}

/** How a run ended, and what it lost. */
export function describeEnd(stored: RepairRun): string {
  const run = forEveryReader(stored);
  const { ref, state, why, plan } = run;
  if (state === 'done')
    return [...describeDone(run), describeApproval(run)].join('\n\n');
  const end =
    state === 'needs-person'
      ? 'stopped and requires manual action'
      : 'stopped early';
  const loss = plan.loss ? `\n\n${lossOfRun(run)}` : '';
  return `The ${nounOf(run)} of ${formatAppName(ref)} ${end}: ${why}${loss}`;
}

function describeDone(run: RepairRun): string[] {
  const { loss, risks = [] } = run.plan;
  const mayLose = lossAtStake({ loss, risks });
  return [
    run.why ?? 'The operation is done.',
    ...(mayLose ? [] : ['It deleted no data on a PVC.']),
    ...caveatsOfRun(run),
  ];
}

/** A status can lag behind the run that has just resolved it. */
const STATUS_LAG_MS = 30_000;

/** Returns a function that is given each polled status, and reports whether Action required has lasted. */
export function watchActionRequired(): (view: AppView, now: number) => boolean {
  let since: number | undefined;
  return ({ verdict }, now) => {
    since = verdict.state === 'needs-person' ? (since ?? now) : undefined;
    return since !== undefined && now - since >= STATUS_LAG_MS;
  };
}
