/** A check may take gigabytes of memory. */
const AT_ONCE = 2;

async function runStep(step, results, say) {
  const needed = results.get(step.needs);
  if (needed && needed.state !== 'passed') {
    return { state: 'skipped', reason: `${step.needs} did not pass` };
  }
  say(`${step.name} ...`);
  let outcome;
  try {
    outcome = await step.execute();
  } catch (error) {
    return { state: 'failed', reason: error.message };
  }
  const { ok, skipped, counts, reasons } = outcome;
  if (skipped) return { state: 'skipped', reason: skipped, counts };
  return { state: ok ? 'passed' : 'failed', counts, reasons };
}

/**
 * Runs the steps that are `concurrent`, and then each of the others alone. None
 * that fails stops the rest. Answers `{ name, seconds, state, reason, reasons,
 * counts }` for each, in the order of `steps`.
 */
export async function runSteps(steps, say) {
  const results = new Map();
  const workOff = async waiting => {
    for (let step = waiting.shift(); step; step = waiting.shift()) {
      const started = Date.now();
      const result = await runStep(step, results, say);
      const seconds = Math.round((Date.now() - started) / 1000);
      results.set(step.name, { name: step.name, seconds, ...result });
    }
  };
  const together = steps.filter(step => step.concurrent);
  await Promise.all(Array.from({ length: AT_ONCE }, () => workOff(together)));
  await workOff(steps.filter(step => !step.concurrent));
  return steps.map(({ name }) => results.get(name));
}
