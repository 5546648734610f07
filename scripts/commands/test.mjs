import { addCounts, describeCounts, NONE } from '../checks/counts.mjs';
import { runSteps } from '../checks/runSteps.mjs';
import { steps } from '../checks/steps.mjs';
import { Problem } from '../lib/Problem.mjs';
import { readOptions } from '../lib/readOptions.mjs';
import { say } from '../lib/say.mjs';

function chooseSteps(only) {
  if (only === undefined) return steps;
  const names = only.split(',');
  const unknown = names.find(name => !steps.some(step => step.name === name));
  if (unknown !== undefined) {
    throw new Problem(
      `There is no step "${unknown}"; there are ${steps
        .map(({ name }) => name)
        .join(', ')}.`,
    );
  }
  return steps.filter(({ name }) => names.includes(name));
}

/** A failed step whose tests do not say so, as lint's, counts as one failed test. */
function countsOf({ state, counts = NONE }) {
  return state === 'failed' && counts.failed === 0
    ? { ...counts, failed: 1 }
    : counts;
}

/** All checks and tests; the last line says how many there were. */
export default async function test(args) {
  const { only } = readOptions(args, { only: { type: 'string' } });
  const results = await runSteps(chooseSteps(only), say);
  const lines = results.map(({ name, state, seconds, reason, counts }) => {
    const details = [counts && describeCounts(counts), reason];
    return [
      name.padEnd(12),
      state.padEnd(8),
      `${seconds} s`.padStart(6),
      `  ${details.filter(Boolean).join('; ')}`,
    ].join(' ');
  });
  process.stdout.write(`\n${lines.join('\n')}\n\n`);
  for (const { name, state, reason, reasons = [] } of results) {
    const all = state === 'skipped' ? [reason] : reasons;
    for (const each of all)
      process.stdout.write(`skipped in ${name}: ${each}\n`);
  }
  const total = results.map(countsOf).reduce(addCounts, NONE);
  process.stdout.write(`${describeCounts(total)}\n`);
  return results.some(({ state }) => state === 'failed') ? 1 : 0;
}
