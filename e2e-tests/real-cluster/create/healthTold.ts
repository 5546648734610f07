import { Run } from '../Run';
import { completed, mustSay } from './created';
import { Creations } from './creations';

/**
 * Checks the status as a template step, which fails the task if the app is less
 * healthy than requested, and as text from a backend action.
 */
export async function healthTold(
  run: Run,
  creations: Creations,
): Promise<void> {
  await run.report.check('health of a created cluster: healthy', async () => {
    const end = await completed(run, creations.health);
    mustSay(end.text, /healthy/);
  });
  await run.report.check('a created cluster explained in a task', async () => {
    const { output } = await completed(run, creations.explained);
    const told = JSON.stringify(output);
    mustSay(told, /Evidence:/);
    mustSay(told, /Recommendations:/);
  });
}
