async function runStep(step, needed, say) {
  if (needed && needed.state !== 'passed') {
    const reason = `${step.needs} did not pass`;
    return { seconds: 0, state: 'skipped', reason };
  }
  say(`${step.name} ...`);
  const started = Date.now();
  const result = await execute(step);
  return { seconds: Math.round((Date.now() - started) / 1000), ...result };
}

async function execute(step) {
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
 * Runs the steps of each `lane` in order, and the lanes in parallel. A step
 * waits for the step that it `needs`, which must be listed before it. A failure
 * skips only the steps that need the failed one. Returns
 * `{ name, seconds, state, reason, reasons, counts }` for each step, in the
 * order of `steps`.
 */
export function runSteps(steps, say) {
  const results = new Map();
  const lanes = new Map();
  for (const step of steps) {
    const result = Promise.resolve(lanes.get(step.lane)).then(async () => ({
      name: step.name,
      ...(await runStep(step, await results.get(step.needs), say)),
    }));
    results.set(step.name, result);
    lanes.set(step.lane, result);
  }
  return Promise.all(results.values());
}
