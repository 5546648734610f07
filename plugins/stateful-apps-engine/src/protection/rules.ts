import { Protection, ProtectionCode, ProtectionState } from '../common';
import { AssessContext } from '../status/context';
import { isLive } from '../status/contextQueries';
import { hasLostData, openLossOf } from '../status/losses/openLoss';
import { appData } from './evidence/appData';
import { whyNotOnClaims } from './evidence/doubts';
import { Report } from './evidence/Source';
import { judgeCopies } from './judgeCopies';
import { findGap, reportsOf } from './reports';
import { declaredTool } from './sources/snapscheduler';
import { testStatus, whyRefused } from './tests/testStatus';

export type Judged = Pick<
  Protection,
  'state' | 'reason' | 'isPending' | 'isStated'
> & { code: ProtectionCode };

/** Finds the reason for a code, if it applies. */
type Finder = (
  context: AssessContext,
  code: ProtectionCode,
) => (Pick<Judged, 'reason'> & Partial<Judged>) | undefined;

const inGaps: Finder = (context, code) => findGap(reportsOf(context), code);

const inCopies: Finder = (context, code) => {
  const judged = judgeCopies(context);
  return judged?.code === code ? judged : undefined;
};

/** Whether one of this plugin's schedules runs. */
export function isScheduled(context: AssessContext): boolean {
  return reportsOf(context).some(it => it.isScheduled);
}

/** Copies since a loss lack the lost data, so they are no evidence. */
const dataLost: Finder = context =>
  hasLostData(context)
    ? {
        ...(!isScheduled(context) && { state: 'unprotected' }),
        reason:
          'Copies taken since the loss lack the lost data. Restore an earlier one, or accept the loss.',
      }
    : undefined;

const dataUnconfirmed: Finder = context =>
  openLossOf(context)?.question && {
    reason:
      'The app may lack its data, so later copies may lack it too. Confirm whether the data is there.',
  };

const noData: Finder = context => {
  const { claims, offClaims, isInMemory } = appData(context);
  // Only its PVCs and snapshots show whether an app without replicas has data.
  const isKnown =
    context.slots.length > 0 ||
    (isLive(context, 'persistentvolumeclaims') &&
      (context.set.claimTemplates.length === 0 ||
        !inGaps(context, 'Unreadable')));
  return isKnown && !isInMemory && claims.length + offClaims.length === 0
    ? { reason: 'No volume holds data.' }
    : undefined;
};

const testFailed: Finder = context => {
  const test = testStatus(context);
  return test?.state === 'failed' ? { reason: test.reason } : undefined;
};

/** It lowers only a state that rests on the snapshots. */
const testRefused: Finder = context => {
  const reason = inCopies(context, 'Covered') && whyRefused(context);
  return reason ? { reason } : undefined;
};

/** The reports that can cover the app. A tool that copies PVCs cannot, if the data is elsewhere. */
function fitting(context: AssessContext): Report[] {
  return reportsOf(context).filter(
    it => it.isWhole ?? !whyNotOnClaims(context),
  );
}

/** What another tool may have saved, unless one of this plugin's schedules says more. */
const toolUnknown: Finder = (context, code) =>
  inGaps(context, 'RunPending') ? undefined : findGap(fitting(context), code);

const declared: Finder = context => {
  const { consul } = context.set.app;
  const tool =
    declaredTool(context) ?? (consul?.snapshotAgent && 'A snapshot agent');
  if (!tool) return undefined;
  const isRead = reportsOf(context).some(
    it => it.tool?.id === tool.toLowerCase(),
  );
  return isRead ? undefined : { reason: `${tool} is declared, not verified.` };
};

/** The first rule that applies decides. One of the last two, or a rule on this plugin's schedule, always does. */
const RULES: ReadonlyArray<[ProtectionCode, ProtectionState, Finder]> = [
  ['DataLost', 'failing', dataLost],
  ['DataUnconfirmed', 'unknown', dataUnconfirmed],
  ['NoData', 'no-data', noData],
  ['TestFailed', 'failing', testFailed],
  ['TestRefused', 'unknown', testRefused],
  ['Covered', 'protected', inCopies],
  ['ScheduleFailing', 'failing', inGaps],
  ['ToolFailing', 'failing', inGaps],
  ['CopyInDoubt', 'unknown', inCopies],
  ['LocationUnknown', 'unknown', inCopies],
  ['ToolUnknown', 'unknown', toolUnknown],
  ['CopyUnusable', 'unprotected', inCopies],
  ['LocalOnly', 'local', inCopies],
  ['Unreadable', 'unknown', inGaps],
  ['RunPending', 'unknown', inGaps],
  ['ToolDeclared', 'unknown', declared],
  ['ToolIdle', 'unprotected', (it, code) => findGap(fitting(it), code)],
  ['NotSchedulable', 'unprotected', inGaps],
  ['NotScheduled', 'unprotected', inGaps],
];

export function judge(context: AssessContext): Judged {
  for (const [code, usual, find] of RULES) {
    const found = find(context, code);
    if (!found) continue;
    const { state = usual, reason, isPending, isStated } = found;
    return {
      state,
      code,
      reason,
      ...(isPending && { isPending }),
      ...(isStated && { isStated }),
    };
  }
  throw new Error("The app's own schedule reported no gap.");
}
