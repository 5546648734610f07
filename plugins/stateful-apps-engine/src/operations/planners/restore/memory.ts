import {
  AppInputs,
  GuardResult,
  RepairPlan,
  SnapshotCounts,
} from '../../../common';
import { showPodsCommand } from '../../facts/commands';
import { planWithoutSteps } from '../../judge/planWithoutSteps';
import { createRisk } from '../../judge/riskRules';

const MIB = 1024 ** 2;

// Beside its data, a record takes memory in Consul's indexes. The measurements
// are in docs/design/benchmarks.md.
const KEY_BYTES = 1800;
const OTHER_RECORD_BYTES = 7000;

/** Raft caches its last 512 entries, and a transaction has up to 384 KiB of values. */
const MAX_LOG_CACHE_BYTES = 192 * MIB;

/** For the kernel's share of the limit, and for the transfer's buffers. */
const RESERVE_BYTES = 8 * MIB;

/**
 * Estimates the memory that each server needs for a restore, on top of what it
 * uses. Consul builds the new state before it frees the old one.
 *
 * @internal
 */
export function memoryToRestore({
  stateBytes = 0,
  counts,
}: {
  stateBytes?: number;
  counts?: SnapshotCounts;
}): number {
  const overhead = Object.entries(counts ?? {}).map(
    ([type, count = 0]) =>
      count *
      (['keys', 'tombstones', 'indexes'].includes(type)
        ? KEY_BYTES
        : OTHER_RECORD_BYTES),
  );
  return overhead.reduce((sum, bytes) => sum + bytes, stateBytes);
}

/**
 * The same for writing keys with values of these sizes. Go's heap grows to
 * twice the live data before it is collected.
 *
 * @internal
 */
export function memoryToWrite(sizes: readonly number[]): number {
  const bytes = sizes.reduce((sum, size) => sum + size, 0);
  return (
    2 * (bytes + Math.min(bytes, MAX_LOG_CACHE_BYTES)) +
    sizes.length * KEY_BYTES
  );
}

/** The memory of a server that has a limit. @internal */
export interface ServerMemory {
  pod: string;
  limitBytes: number;
  /** Resident memory, which includes free heap that Go reuses. */
  usedBytes: number;
  /** The allocated heap, if Consul reports it. */
  heapBytes?: number;
}

const mib = (bytes: number): number => Math.ceil(bytes / MIB);

function withReserve(growthBytes: number): number {
  // A few keys are no more than any client writes, so they need no full reserve.
  const reserve = Math.min(growthBytes, RESERVE_BYTES);
  // A tenth covers the CLI, which restores only into servers with ample memory.
  return growthBytes + Math.max(reserve, growthBytes / 10);
}

/**
 * Why a restore can take a server past its memory limit. With `mayFit`, the
 * outcome depends on when Go collects garbage.
 *
 * @internal
 */
export function whyMemoryIsShort(
  servers: readonly ServerMemory[],
  growthBytes: number,
): { sentence: string; mayFit: boolean } | undefined {
  const needed = withReserve(growthBytes);
  const short = servers.filter(it => it.usedBytes + needed > it.limitBytes);
  if (short.length === 0) return undefined;
  const mayFit = short.every(
    it => (it.heapBytes ?? 0) + needed <= it.limitBytes,
  );
  const usage = short.map(({ pod, usedBytes, limitBytes, heapBytes }) => {
    const heap = heapBytes ? ` (heap: ${mib(heapBytes)} MiB)` : '';
    return `${pod} uses ${mib(usedBytes)} of ${mib(limitBytes)} MiB${heap}`;
  });
  // Twice the need leaves room to undo the restore.
  const peak = Math.max(...short.map(it => it.usedBytes)) + 2 * needed;
  const limit = Math.ceil(mib(peak) / 64) * 64;
  const sentence = [
    `The restore needs about ${mib(needed)} MiB of free memory on each server, but ${usage.join(', ')}.`,
    ...(mayFit ? ['It fits only if Consul reuses enough of that memory.'] : []),
    'Servers could be OOM-killed, which can cost the quorum.',
    `Raise resources.limits.memory to ${limit}Mi or more (Helm chart: server.resources).`,
  ].join(' ');
  return { sentence, mayFit };
}

/** Refuses the plan of a restore that cannot fit in memory, or adds the risk that it may not. @internal */
export function withMemoryCheck(
  plan: RepairPlan,
  inputs: AppInputs,
  servers: readonly ServerMemory[],
  growthBytes: number,
): RepairPlan {
  if (servers.length === 0) return plan;
  const short = whyMemoryIsShort(servers, growthBytes);
  if (short?.mayFit) {
    const { sentence } = short;
    return {
      ...plan,
      risks: [...(plan.risks ?? []), createRisk('LowMemory', { sentence })],
    };
  }
  const names = servers.map(({ pod }) => pod).join(', ');
  const guard: GuardResult = {
    guard: 'EnoughMemory',
    outcome: short ? 'fail' : 'pass',
    sentence:
      short?.sentence ??
      `The restore needs about ${mib(withReserve(growthBytes))} MiB of memory, which is free on ${names}.`,
    evidence: [],
    command: showPodsCommand(inputs.statefulSet),
  };
  const guards = [...plan.guards, guard];
  return short
    ? { ...planWithoutSteps(inputs, guards), backup: plan.backup }
    : { ...plan, guards };
}

/** The pods whose server has run out of memory since a timestamp. @internal */
export function oomKilledSince(
  { pods, statefulSet: { app } }: AppInputs,
  since: string,
): string[] {
  const server = (app.candidate ?? app).endpoint?.container;
  // The kubelet reports whole seconds.
  const after = Date.parse(since) - 1000;
  return pods
    .filter(({ containers }) =>
      containers
        .filter(({ name }) => name === (server ?? name))
        .some(
          ({ reason, lastTermination: last }) =>
            reason === 'OOMKilled' ||
            (last?.reason === 'OOMKilled' &&
              Date.parse(last.finishedAt ?? '') > after),
        ),
    )
    .map(({ name }) => name);
}
