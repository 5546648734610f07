import { addCounts, describeCounts, NONE } from '../checks/counts.mjs';
import { runSteps } from '../checks/runSteps.mjs';
import { steps } from '../checks/steps.mjs';
import { Problem } from '../lib/Problem.mjs';
import { readOptions } from '../lib/readOptions.mjs';
import { say } from '../lib/say.mjs';

/**
 * The steps that `--only` and `--skip` leave. Each takes names separated by
 * commas. An optional step runs only if `--only` names it.
 */
export function chooseSteps(all, { only, skip }) {
  const known = all.map(({ name }) => name);
  const namesIn = list => {
    const names = list.split(',').map(name => name.trim().toLowerCase());
    const unknown = names.find(name => !known.includes(name));
    if (unknown === undefined) return names;
    throw new Problem(
      `Unknown step "${unknown}". Use one of: ${known.join(', ')}.`,
    );
  };
  const usual = all.filter(it => !it.isOptional).map(({ name }) => name);
  const wanted = only === undefined ? usual : namesIn(only);
  const skipped = skip === undefined ? [] : namesIn(skip);
  return all.filter(
    ({ name }) => wanted.includes(name) && !skipped.includes(name),
  );
}

/**
 * A failed step without failed tests, such as lint, counts as one failed test.
 */
function countsOf({ state, counts = NONE }) {
  return state === 'failed' && counts.failed === 0
    ? { ...counts, failed: 1 }
    : counts;
}

/** What a run of the `chosen` steps leaves out, each with the command that runs it. */
export function describeOmitted(tier, chosen) {
  const others = all =>
    all
      .filter(
        it => !it.isOptional && !chosen.some(({ name }) => name === it.name),
      )
      .map(({ name }) => name);
  const omitted = {
    'npm test': [
      ...others(steps.standard),
      ...{ quick: ['integration tests'], standard: [], slow: ['fast tests'] }[
        tier
      ],
    ],
    'npm run test:slow': [
      ...others(steps.slow).filter(it => tier === 'slow' || it !== 'unit'),
      ...(tier === 'slow' ? [] : ['slow tests', 'PostgreSQL tests']),
    ],
  };
  return Object.entries(omitted)
    .filter(([, names]) => names.length > 0)
    .map(
      ([command, names]) =>
        `Not run: ${names.join(', ')}.\n  To run them: ${command}`,
    );
}

/** Prints the results of `runSteps` and the `notes`, and returns the exit code. */
export function report(results, notes = []) {
  const lines = results.map(({ name, state, seconds, reason, counts }) => {
    const details = [counts && describeCounts(counts), reason];
    return [
      name.padEnd(13),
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
  if (results.some(({ reasons }) => reasons?.length)) {
    process.stdout.write(
      '  To run them, install what they require: contributing/testing.md#skipped-tests\n',
    );
  }
  process.stdout.write(`${[...notes, describeCounts(total)].join('\n')}\n`);
  return results.some(({ state }) => state === 'failed') ? 1 : 0;
}

/** Runs the checks and tests of one tier. The last line counts the tests. */
export default async function test(args, tier = 'standard') {
  const options = readOptions(args, {
    only: { type: 'string' },
    skip: { type: 'string' },
  });
  const chosen = chooseSteps(steps[tier], options);
  return report(await runSteps(chosen, say), describeOmitted(tier, chosen));
}
