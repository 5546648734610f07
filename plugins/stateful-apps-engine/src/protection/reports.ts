import { BackupToolStatus, memoize, ProtectionCode } from '../common';
import { AssessContext } from '../status/context';
import { Gap, Report, Source } from './evidence/Source';
import { consulBackups } from './sources/consulBackups';
import { cronJob } from './sources/cronJob';
import { snapscheduler } from './sources/snapscheduler';
import { snapshots } from './sources/snapshots';
import { velero } from './sources/velero/velero';

/** Of equal answers, the earlier source's is shown. */
export const SOURCES: readonly Source[] = [
  consulBackups,
  snapshots,
  snapscheduler,
  velero,
  cronJob,
];

/** The state of a tool with such a gap, worst first. */
const TOOL_STATES = [
  ['ToolFailing', 'failing'],
  ['ToolUnknown', 'unknown'],
  ['ToolIdle', 'idle'],
] as const;

/** A timer cannot wait for a month. */
const MAX_WAIT_MS = 24 * 3_600_000;

export const reportsOf = memoize((context: AssessContext): Report[] =>
  SOURCES.flatMap(source => source.reports(context)),
);

/** The first gap with a code. One that a run will settle comes last. */
export function findGap(
  reports: readonly Report[],
  code: ProtectionCode,
): Gap | undefined {
  const gaps = reports.flatMap(it => it.gaps).filter(it => it.code === code);
  return gaps.find(it => !it.isPending) ?? gaps[0];
}

/** Each other tool's worst gap. */
export function toolStatuses(context: AssessContext): BackupToolStatus[] {
  return reportsOf(context).flatMap((report): BackupToolStatus[] => {
    if (!report.tool) return [];
    const { name } = report.tool;
    for (const [code, state] of TOOL_STATES) {
      const gap = findGap([report], code);
      if (gap) return [{ name, state, reason: gap.reason }];
    }
    return [{ name, state: 'working' }];
  });
}

/** When to assess the app again, because no event marks that a run is overdue or a copy too old. @internal */
export function reportsLeftMs(context: AssessContext): number {
  return Math.min(
    ...reportsOf(context)
      .map(({ changesAt = NaN }) => changesAt - context.now)
      .filter(it => it > 0 && it < Infinity)
      .map(it => Math.min(it, MAX_WAIT_MS)),
  );
}
