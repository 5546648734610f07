import { ProtectionSchedule, ToolTiming } from '../../common';

/** Another tool's run may start or take this much longer than expected. */
const GRACE_MS = 4 * 3_600_000;

/** Whether another tool keeps its schedule, and when that changes without an event. */
export function latenessOf(
  { dueAt, restartAt = dueAt, runMs = 0 }: ToolTiming,
  now: number,
): { state: 'on-time' | 'catching-up' | 'overdue'; until?: number } {
  const [late, overdue] = [dueAt, restartAt].map(
    it => Date.parse(it) + GRACE_MS + runMs,
  );
  if (now < late) return { state: 'on-time', until: late };
  return now < overdue
    ? { state: 'catching-up', until: overdue }
    : { state: 'overdue' };
}

export const CATCHING_UP =
  'is catching up, and its newest copy is older than its schedule promises';

export function scheduleOfTool(
  tool: string,
  { text, intervalMs, dueAt, restartAt, runMs }: ToolTiming,
): ProtectionSchedule {
  return {
    tool,
    text,
    intervalSeconds: Math.ceil(intervalMs / 1000),
    ...(runMs === undefined
      ? { nextAt: restartAt ?? dueAt }
      : { isRunning: true }),
  };
}
