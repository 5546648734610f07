import { cleanText, ContainerFacts, LogEntry, PodFacts } from '../common';

/** Longer lines are truncated. */
const MAX_LENGTH = 4096;

const LINE =
  /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d{1,9}))?(Z|[+-]\d\d:\d\d)(?: (.*))?$/s;

/**
 * Parses a line of `kubectl logs --timestamps` and converts its timestamp,
 * which is in the node's time zone, to UTC. Returns `undefined` for a line
 * without one, such as the kubelet's error at the end of a stream.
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

/** An entry that is buffered in case earlier entries arrive late. */
export interface HeldLogEntry {
  entry: LogEntry;
  /** When it arrived, in milliseconds on the reader's clock. */
  since: number;
}

/**
 * Merges the logs of several containers by time. Releases the entries that
 * arrived by `until`, and all entries written before them. At most `most`
 * entries stay buffered.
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

/** Entries with the same timestamp keep their arrival order. */
function byTime(
  { entry: a }: HeldLogEntry,
  { entry: b }: HeldLogEntry,
): number {
  return Number(a.time > b.time) - Number(a.time < b.time);
}

/** One run of a container whose log can be read. */
export interface LogSource {
  /** Changes with each restart. */
  id: string;
  pod: string;
  podUid: string;
  container: string;
  /** Absent for the run before the last restart. */
  containerId?: string;
  isRunning: boolean;
  startedAt?: string;
}

/**
 * The container runs whose logs can be read: the latest ones or, with
 * `previous`, those before the last restart. Sorted by ordinal, then as in the
 * pod spec.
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

function terminationOf(
  pods: readonly PodFacts[],
  { podUid, container, containerId }: LogSource,
): NonNullable<ContainerFacts['lastTermination']> {
  const now = pods
    .find(({ uid }) => uid === podUid)
    ?.containers.find(({ name }) => name === container);
  const isOfThisRun =
    now?.containerId === containerId && now?.state === 'terminated';
  return (isOfThisRun ? now : now?.lastTermination) ?? {};
}

/** When a run finished, if Kubernetes reports it. */
export function whenContainerEnded(
  pods: readonly PodFacts[],
  source: LogSource,
): string | undefined {
  const { finishedAt } = terminationOf(pods, source);
  const isOfEarlierRun =
    Date.parse(finishedAt ?? '') < Date.parse(source.startedAt ?? '');
  return isOfEarlierRun ? undefined : finishedAt;
}

/**
 * The Kubernetes reason and exit code of a finished run. Empty if the pod is
 * gone.
 */
export function whyContainerEnded(
  pods: readonly PodFacts[],
  source: LogSource,
): string {
  const { reason, exitCode } = terminationOf(pods, source);
  return [reason, exitCode !== undefined && `exit code ${exitCode}`]
    .filter(Boolean)
    .join(', ');
}
