import { Run } from '../Run';
import { refused } from './created';
import { Creations } from './creations';

/**
 * Invalid input is refused before anything is written, and the log gives the
 * reason.
 */
export async function badInput(run: Run, creations: Creations): Promise<void> {
  const { namespace } = creations.dryRun.ref;
  await run.kubectl.run([
    '--namespace',
    namespace,
    'create',
    'secret',
    'generic',
    'foreign-gossip',
    '--from-literal=key=of-somebody-else',
  ]);
  for (const [what, creation] of Object.entries(creations.refused)) {
    await run.report.check(`refused: ${what}`, async () => {
      const before = await objectNames(run, creation.ref.namespace);
      const end = await refused(run, creation);
      if (end.text.includes('anna:secret')) {
        throw new Error(`The log repeats the credentials:\n${end.text}`);
      }
      const after = await objectNames(run, creation.ref.namespace);
      if (before !== after) throw new Error(`Before ${before}, after ${after}`);
      const words = end.text
        .split('\n')
        .find(line => /Error: /.test(line) && creation.because.test(line));
      if (!words) {
        throw new Error(`Nothing says ${creation.because}:\n${end.text}`);
      }
      return words.slice(0, 300);
    });
  }
}

function objectNames(run: Run, namespace: string): Promise<string> {
  return run.kubectl.run([
    '--namespace',
    namespace,
    'get',
    'statefulsets,services,serviceaccounts,roles,rolebindings,secrets,configmaps,poddisruptionbudgets',
    '--output=name',
  ]);
}
