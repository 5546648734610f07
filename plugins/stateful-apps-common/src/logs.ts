import { cleanText } from './lib/text';
import { ContainerFacts, LogEntry, PodFacts } from './model';

/** Longest text of a line that is kept. */
const MAX_LENGTH = 4096;

const LINE =
  /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d{1,9}))?(Z|[+-]\d\d:\d\d)(?: (.*))?$/s;

/**
 * A line as `kubectl logs --timestamps` prints it; nothing where it has no
 * instant, as the words have with which a kubelet breaks off. Nodes write
 * instants in their own time zone.
 *
 * @public
 */
export function parseLogLine(
  line: string,
): { time: string; text: string } | undefined {
  const [, seconds, fraction = '', zone, text = ''] = LINE.exec(line) ?? [];
  const instant = zone === 'Z' ? seconds : inUtc(`${seconds}${zone}`);
  if (!instant) return undefined;
  return {
    time: `${instant}.${fraction.padEnd(9, '0')}Z`,
    text: cleanText(text.replace(/\r$/, ''), MAX_LENGTH),
  };
}

function inUtc(instant: string): string | undefined {
  const date = new Date(instant);
  return Number.isNaN(date.getTime())
    ? undefined
    : date.toISOString().slice(0, 19);
}

/**
 * Adds entries to a list that is in the order of time, each where it belongs.
 * One of an instant that is there already comes after it.
 *
 * @public
 */
export function insertLogEntries<T extends { time: string }>(
  list: readonly T[],
  added: readonly T[],
): T[] {
  const first = added.reduce(
    (earliest, { time }) => (time < earliest ? time : earliest),
    '~',
  );
  let end = list.length;
  while (end > 0 && list[end - 1].time > first) end -= 1;
  // Most come after all that there are, in their order.
  const later = [...list.slice(end), ...added].sort(
    (a, b) => Number(a.time > b.time) - Number(a.time < b.time),
  );
  return [...list.slice(0, end), ...later];
}

/** An entry that waits for others that were written before it and come later. @public */
export interface HeldLogEntry {
  entry: LogEntry;
  /** When it came, in milliseconds by the reader's clock. */
  since: number;
}

/**
 * Brings what several containers wrote into the order of its time: gives those
 * that came no later than `until`, and with them all that were written before.
 * Of the others no more than `most` are held back.
 *
 * @public
 */
export function releaseLogEntries(
  held: readonly HeldLogEntry[],
  { until, most }: { until: number; most: number },
): { ready: LogEntry[]; held: HeldLogEntry[] } {
  const sorted = [...held].sort(byTime);
  let ready = Math.max(sorted.length - most, 0);
  for (let index = sorted.length; index > ready; index -= 1) {
    if (sorted[index - 1].since <= until) ready = index;
  }
  return {
    ready: sorted.slice(0, ready).map(({ entry }) => entry),
    held: sorted.slice(ready),
  };
}

/** Those of one instant stay in the order in which they came. */
function byTime(
  { entry: a }: HeldLogEntry,
  { entry: b }: HeldLogEntry,
): number {
  return Number(a.time > b.time) - Number(a.time < b.time);
}

/** One run of a container whose log can be read. @public */
export interface LogSource {
  /** Another one after each restart. */
  id: string;
  pod: string;
  podUid: string;
  container: string;
  /** Left out for the run before the last restart. */
  containerId?: string;
  isRunning: boolean;
  startedAt?: string;
}

/**
 * The containers whose logs can be read: those that run or have run, or with
 * `previous` the runs before the last restart of each. In the order of
 * ordinals, then of the pod's specification.
 *
 * @public
 */
export function logSourcesOf(
  pods: readonly PodFacts[],
  { previous }: { previous: boolean },
): LogSource[] {
  const sourceOf = previous ? previousRun : presentRun;
  return [...pods]
    .sort((a, b) => (a.ordinal ?? Infinity) - (b.ordinal ?? Infinity) || 0)
    .flatMap(pod =>
      pod.containers.flatMap(container => {
        const about = {
          pod: pod.name,
          podUid: pod.uid,
          container: container.name,
        };
        const run = sourceOf(container);
        if (!run) return [];
        const { key, ...facts } = run;
        return {
          id: `${pod.uid}/${container.name}/${key}`,
          ...about,
          ...facts,
        };
      }),
    );
}

function presentRun({ containerId, state, startedAt }: ContainerFacts) {
  if (!containerId) return undefined;
  return {
    key: containerId,
    containerId,
    isRunning: state === 'running',
    ...(startedAt && { startedAt }),
  };
}

function previousRun({ lastTermination, restartCount }: ContainerFacts) {
  return lastTermination && { key: String(restartCount), isRunning: false };
}

/**
 * Reason and exit code of a run that is over, in the words of Kubernetes;
 * empty where the pod is gone with it.
 *
 * @public
 */
export function whyContainerEnded(
  pods: readonly PodFacts[],
  { podUid, container, containerId }: LogSource,
): string {
  const now = pods
    .find(({ uid }) => uid === podUid)
    ?.containers.find(({ name }) => name === container);
  const isOfThisRun =
    now?.containerId === containerId && now?.state === 'terminated';
  const { reason, exitCode } = (isOfThisRun ? now : now?.lastTermination) ?? {};
  return [reason, exitCode !== undefined && `exit code ${exitCode}`]
    .filter(Boolean)
    .join(', ');
}
