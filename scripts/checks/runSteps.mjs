async function runStep(step, needed, say) {
  if (needed && needed.state !== 'passed') {
    const reason = `${step.needs} did not pass`;
    return { seconds: 0, state: 'skipped', reason };
  }
  say(`${step.name} ...`);
  const started = Date.now();
  const result = await execute(step);
  say(`${step.name} ${result.state}`);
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
 * Runs steps in order if they share one of their `lanes`, and otherwise in
 * parallel. A step waits for the step that it `needs`, which must be listed
 * before it. A failure skips only the steps that need the failed one. Returns
 * `{ name, seconds, state, reason, reasons, counts }` for each step, in the
 * order of `steps`.
 */
export function runSteps(steps, say) {
  const results = new Map();
  const lastIn = new Map();
  for (const step of steps) {
    const { lanes = [] } = step;
    const result = Promise.all(lanes.map(it => lastIn.get(it))).then(
      async () => ({
        name: step.name,
        ...(await runStep(step, await results.get(step.needs), say)),
      }),
    );
    results.set(step.name, result);
    for (const lane of lanes) lastIn.set(lane, result);
  }
  return Promise.all(results.values());
}
