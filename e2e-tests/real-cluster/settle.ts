import { setTimeout as sleep } from 'node:timers/promises';
import { Comparison } from './compare/Row';
import { Skip } from './Report';

/** After this many mismatches, a comparison fails instead of being skipped. */
const ENOUGH = 3;

/**
 * Retries until `attempt` succeeds. Throws its last error after the timeout.
 */
export async function eventually<T>(
  withinMs: number,
  attempt: () => Promise<T>,
  everyMs = 500,
): Promise<T> {
  const end = performance.now() + withinMs;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (error instanceof Final) throw error.reason;
      if (performance.now() > end) throw error;
    }
    await sleep(everyMs);
  }
}

/** Ends {@link eventually} at once, because a retry cannot help. */
export class Final extends Error {
  constructor(readonly reason: Error) {
    super(reason.message);
  }
}

/**
 * Compares until nothing differs, and throws all remaining differences at the
 * timeout. If the situation ends first, the check is skipped, unless it has
 * already differed too often.
 */
export async function agree(
  withinMs: number,
  compare: () => Promise<Comparison>,
  everyMs?: number,
): Promise<string> {
  const complaints: Error[] = [];
  const attempt = async () => {
    const { fields, differences } = await compare();
    if (differences.length === 0) return `${fields} fields agree`;
    const complaint = new Error(differences.join('\n'));
    complaints.push(complaint);
    throw complaint;
  };
  return eventually(withinMs, attempt, everyMs).catch(error => {
    const hasFailed = error instanceof Skip && complaints.length >= ENOUGH;
    throw hasFailed ? complaints.at(-1) : error;
  });
}
