import { Run } from '../Run';
import { inNamespace, mustSay } from './created';
import { Creations } from './creations';

/** A dry run shows what it would create, and creates nothing. */
export async function dryRunDone(
  run: Run,
  creations: Creations,
): Promise<void> {
  const { dryRun } = creations;
  await run.report.check('dry run: the diff, and no object', async () => {
    const { text } = await run.scaffolder.dryRun(dryRun);
    mustSay(text, /StatefulSet/);
    mustSay(text, /\+ .*replicas: 3/);
    const { stdout } = await run.kubectl.try([
      ...inNamespace(dryRun),
      'get',
      'statefulsets,services,secrets',
      '--selector',
      `app.kubernetes.io/instance=${dryRun.ref.name}`,
      '--output=name',
    ]);
    if (stdout.trim()) throw new Error(`It made ${stdout}`);
    return `${text.split('\n').length} lines`;
  });
}
