import {
  AppInputs,
  AppKindName,
  AppView,
  CauseSighting,
  ContainerFacts,
  FailureMode,
  PodFacts,
} from '../../common';
import { parseLogLine } from '../../logs/logs';
import { hostOf } from '../observed/addresses';
import { matchCause } from './CAUSES';

/** A container log that may reveal why an app is unhealthy. @internal */
export interface SuspectLog {
  pod: PodFacts;
  container: ContainerFacts;
  /** Whether it is the log of a run that has ended. */
  hasExited: boolean;
}

/** Reasons that no log explains. */
const UNRELATED: ReadonlySet<FailureMode> = new Set<FailureMode>([
  'AssessmentFailed',
  'Unreadable',
  'Deleting',
  'ApiServerSlow',
  'AccessPrevented',
  'StillLoading',
  'Scaling',
  'VolumeResizeFailed',
  'VolumeResizePending',
  'VolumeResizing',
]);

/** Replicas of a large StatefulSet fail alike, so a few logs are enough. */
const MAX_LOGS = 10;

/**
 * The logs to search for causes; none while the app is healthy. Consul servers
 * log each other's faults, so healthy servers are included.
 *
 * @internal
 */
export function suspectLogs(
  { pods, statefulSet: { app } }: AppInputs,
  { verdict, identities, kind }: AppView,
): SuspectLog[] {
  if (verdict.state === 'healthy' || UNRELATED.has(verdict.reason)) return [];
  const server = (app.candidate ?? app).endpoint?.container;
  const failing = identities.filter(({ state }) => state !== 'healthy');
  const witnesses =
    kind === 'consul' ? identities.filter(it => !failing.includes(it)) : [];
  return [...failing, ...witnesses]
    .flatMap(identity => {
      const pod = pods.find(({ uid }) => uid === identity.pod?.uid);
      if (!pod || pod.deletionTimestamp) return [];
      return pod.containers.flatMap((container): SuspectLog[] => {
        const { name, state, ready, exitCode, lastTermination } = container;
        if (state === 'running') {
          const isSuspect = !ready || name === server;
          return isSuspect ? [{ pod, container, hasExited: false }] : [];
        }
        const hasFailed =
          state === 'terminated' ? exitCode !== 0 : lastTermination;
        return hasFailed ? [{ pod, container, hasExited: true }] : [];
      });
    })
    .slice(0, MAX_LOGS);
}

/** What a process logged earlier than this before its exit did not end it. */
const EXIT_MS = 30_000;

/** How Consul logs the other end of an incoming connection. */
const FROM = /\bfrom=(\[[^\]]+\]:\d+|[\d.]+:\d+)/;

/** The messages of Consul and its entry point that have the prefix of an error, but report progress. */
const PROGRESS =
  /^==> (?:Starting Consul|Log data|Consul agent running|Found address)/;

/**
 * Consul has too many configuration errors to list. It prints each after `==>`,
 * with any details indented below, and then exits with code 1.
 */
function findRefusal<T extends { text: string }>(
  { init, exitCode, lastTermination }: ContainerFacts,
  entries: readonly T[],
): T | undefined {
  if (init || (exitCode ?? lastTermination?.exitCode) !== 1) return undefined;
  const last = entries.findLast(({ text }) => /^[^\s*]/.test(text));
  return last?.text.startsWith('==> ') && !PROGRESS.test(last.text)
    ? last
    : undefined;
}

/**
 * The causes in the lines of a log, each with its latest time. No text of the
 * log is kept.
 *
 * @param lines - as `kubectl logs --timestamps` prints them, oldest first.
 *
 * @internal
 */
export function causesInLog(
  { pod, container, hasExited }: SuspectLog,
  lines: readonly string[],
  { pods, kind }: { pods: readonly PodFacts[]; kind: AppKindName },
): CauseSighting[] {
  const entries = lines.flatMap(line => parseLogLine(line) ?? []);
  const since = hasExited
    ? Date.parse(entries.at(-1)?.time ?? '') - EXIT_MS
    : -Infinity;
  const found = new Map<string, CauseSighting>();
  const refusal =
    hasExited && kind === 'consul' && findRefusal(container, entries);
  for (const entry of entries) {
    const { time, text } = entry;
    const code =
      matchCause(text, kind) ?? (entry === refusal && 'StartupRefused');
    if (!code || Date.parse(time) < since) continue;
    const host = hostOf(FROM.exec(text)?.[1] ?? '');
    const peer = host && pods.find(({ podIP }) => podIP === host);
    // Clients and other clusters connect too, and their faults are not the app's.
    if (host && !peer) continue;
    found.set(`${code} ${host}`, {
      code,
      source: hasExited ? 'exit-log' : 'log',
      podUid: pod.uid,
      container: container.name,
      ...(peer && { peerUid: peer.uid }),
      at: new Date(time).toISOString(),
    });
  }
  return [...found.values()];
}

/** The causes in the errors of the current probes. @internal */
export function causesInProbes({ probes }: AppInputs): CauseSighting[] {
  const found: CauseSighting[] = [];
  for (const { kind, podUid, at, errors } of probes.values()) {
    for (const { message } of errors) {
      const code = matchCause(message, kind);
      if (code) found.push({ code, source: 'probe', podUid, at });
    }
  }
  return found;
}
