import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import { isRestore } from '@stateful-apps/backstage-plugin-common/internal';
import {
  GatewayError,
  RepairGateway,
  RepairTarget,
} from '@stateful-apps/backstage-plugin-node';
import {
  ServerMemory,
  whyMemoryIsShort,
} from '@stateful-apps/engine/operations';
import { ActionContext } from './ActionContext';

type Memory =
  { limitBytes: number; usedBytes: number } | 'unlimited' | 'unknown';

interface Reader {
  gateway: Pick<RepairGateway, 'run'>;
  signal: AbortSignal;
}

/** A plan with this risk cannot be approved without accepting it. */
export function acceptsLowMemory({ plan }: RepairRun): boolean {
  return plan.risks?.some(({ code }) => code === 'LowMemory') ?? false;
}

/**
 * Checks that each server can grow by this much within its memory limit. A
 * server that does not report its memory must not prevent a recovery.
 *
 * @returns a sentence for the report.
 * @throws Error with the sizes and the fix.
 */
export async function requireMemory(
  context: ActionContext,
  servers: readonly RepairTarget[],
  growthBytes: number,
): Promise<string> {
  const { run, signal } = context;
  const { limited, unknown } = await readMemory(context, servers, growthBytes);
  signal.throwIfAborted();
  const need = `Each server needs about ${Math.ceil(growthBytes / 1024 ** 2)} MiB of free memory`;
  const short = whyMemoryIsShort(limited, growthBytes);
  if (short?.mayFit && acceptsLowMemory(run)) {
    return `${need}, which its limit may not allow. This risk was accepted.`;
  }
  if (short) {
    throw new Error(
      short.mayFit && isRestore(run.request)
        ? `${short.sentence} To accept this risk instead, start the restore again.`
        : short.sentence,
    );
  }
  if (unknown.length > 0) {
    return `${need}, which could not be checked for ${unknown.join(', ')}.`;
  }
  return limited.length > 0
    ? `${need}, which its limit allows.`
    : `${need} on its node, and has no memory limit.`;
}

/** The memory of the servers that have a limit, and the names of those that do not report it. */
export async function readMemory(
  reader: Reader,
  servers: readonly RepairTarget[],
  growthBytes: number,
): Promise<{ limited: ServerMemory[]; unknown: string[] }> {
  const found = await Promise.all(
    servers.map(async server => {
      const memory = await query<Memory>(reader, server, 'read-memory');
      if (typeof memory !== 'object') return memory ?? 'unknown';
      const usage = { pod: server.pod, ...memory };
      return whyMemoryIsShort([usage], growthBytes)
        ? {
            ...usage,
            heapBytes: await query<number>(reader, server, 'read-heap'),
          }
        : usage;
    }),
  );
  return {
    limited: found.filter(it => typeof it === 'object'),
    unknown: servers
      .filter((_, at) => found[at] === 'unknown')
      .map(({ pod }) => pod),
  };
}

async function query<T>(
  { gateway, signal }: Reader,
  server: RepairTarget,
  command: 'read-memory' | 'read-heap',
): Promise<T | undefined> {
  try {
    const { stdout } = await gateway.run(server, { command }, { signal });
    return JSON.parse(stdout) ?? undefined;
  } catch (error) {
    // The server may be down.
    if (
      signal.aborted ||
      error instanceof GatewayError ||
      error instanceof SyntaxError
    )
      return undefined;
    throw error;
  }
}
