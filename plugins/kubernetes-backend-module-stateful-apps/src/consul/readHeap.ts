import { ContainerResult } from '@stateful-apps/backstage-plugin-node';
import { z } from 'zod';
import { ConsulApi, DONE, readJson } from './api';

const metricsSchema = z.object({
  Gauges: z.array(z.object({ Name: z.string(), Value: z.number() })),
});

/** Prints the size of Consul's allocated heap, or `null` if its metrics lack it. */
export async function readHeap(api: ConsulApi): Promise<ContainerResult> {
  const metrics = await readJson(
    api,
    { path: ['agent', 'metrics'] },
    metricsSchema,
  );
  if ('exitCode' in metrics) return metrics;
  // The prefix is configurable, and can include the host name.
  const gauge = metrics.Gauges.find(({ Name }) =>
    /(^|\.)runtime\.alloc_bytes$/.test(Name),
  );
  return { ...DONE, stdout: JSON.stringify(gauge?.Value ?? null) };
}
