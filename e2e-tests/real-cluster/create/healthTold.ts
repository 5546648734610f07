import { Run } from '../Run';
import { completed, mustSay } from './created';
import { Creations } from './creations';

/**
 * The verdict as a step of a template, which fails the task where it is worse
 * than asked for, and in words, by an action of the backend itself.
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
