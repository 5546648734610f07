import { Run } from '../Run';
import { eventually } from '../settle';
import { completed, inNamespace, mustSay, refused } from './created';
import { Creations } from './creations';

/**
 * Deletion removes what was created, but keeps and lists the PVCs and Secrets.
 */
export async function deleted(run: Run, creations: Creations): Promise<void> {
  const { deletion } = creations;
  await run.report.check('deleted: claims and Secrets are kept', async () => {
    const end = await completed(run, deletion);
    const left = async (kinds: string) =>
      (
        await run.kubectl.run([
          ...inNamespace(deletion),
          'get',
          kinds,
          '--selector',
          `app.kubernetes.io/instance=${deletion.ref.name}`,
          '--output=name',
        ])
      )
        .split('\n')
        .filter(Boolean);
    const gone = await left(
      'statefulsets,services,serviceaccounts,roles,rolebindings,configmaps,poddisruptionbudgets',
    );
    if (gone.length) throw new Error(`Still there: ${gone.join(', ')}`);
    const secrets = await left('secrets');
    const claims = (
      await run.kubectl.run([
        ...inNamespace(deletion),
        'get',
        'persistentvolumeclaims',
        '--selector',
        `app=${deletion.ref.name}`,
        '--output=name',
      ])
    )
      .split('\n')
      .filter(Boolean);
    if (!secrets.length || claims.length !== 3) {
      throw new Error(`Kept: ${[...secrets, ...claims].join(', ')}`);
    }
    for (const object of [...secrets, ...claims]) {
      mustSay(end.text, new RegExp(object.split('/')[1]));
    }
    return `kept ${secrets.length} Secrets, ${claims.length} claims`;
  });
  await run.report.check(
    'deleted: what is left is given to no other owner',
    async () => {
      const { text } = await refused(run, creations.left.taken);
      mustSay(text, /belonged to .* \(owner group:default\/guests\)/);
    },
  );
  await run.report.check(
    'deleted: what is left goes when it is asked for later',
    async () => {
      await completed(run, creations.left.deleted);
      // PVCs remain until the last pod that uses them is gone.
      await eventually(60_000, async () => {
        const left = await run.kubectl.run([
          ...inNamespace(deletion),
          'get',
          'secrets,persistentvolumeclaims',
          '--selector',
          `app.kubernetes.io/instance=${deletion.ref.name}`,
          '--output=name',
        ]);
        if (left.trim()) throw new Error(`Still there: ${left}`);
      });
    },
  );
}
