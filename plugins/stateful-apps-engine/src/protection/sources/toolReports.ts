import { BackupToolStatus, memoize } from '../../common';
import { AssessContext } from '../../status/context';
import { Gap, ToolReport } from '../Copy';
import { cronJobReports } from './cronJob';
import { veleroReports } from './velero/velero';

/** The other backup tools. A new one takes one file, and its entry here. */
const SOURCES = [veleroReports, cronJobReports];
/** A timer cannot wait for a month. */
const MAX_WAIT_MS = 24 * 3_600_000;

export const toolReports = memoize((context: AssessContext): ToolReport[] =>
  SOURCES.flatMap(source => source(context)),
);

/** The first gap in a state. One that a run will settle comes last. */
export function findGap(
  reports: readonly ToolReport[],
  state: Gap['state'],
): Gap | undefined {
  const gaps = reports.flatMap(it => it.gaps).filter(it => it.state === state);
  return gaps.find(it => !it.isPending) ?? gaps[0];
}

/** Each tool's worst gap. */
export function toolStatuses(context: AssessContext): BackupToolStatus[] {
  return toolReports(context).map(report => {
    const [gap] = (['failing', 'unknown', 'idle'] as const).flatMap(
      state => findGap([report], state) ?? [],
    );
    const { name } = report;
    return gap
      ? { name, state: gap.state, reason: gap.reason }
      : { name, state: 'working' };
  });
}

/** When to assess the app again, because no event marks that a run is overdue. @internal */
export function toolReportsLeftMs(context: AssessContext): number {
  return Math.min(
    ...toolReports(context)
      .map(({ changesAt = NaN }) => changesAt - context.now)
      .filter(it => it > 0)
      .map(it => Math.min(it, MAX_WAIT_MS)),
  );
}
