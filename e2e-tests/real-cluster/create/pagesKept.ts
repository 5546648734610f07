import { Run } from '../Run';
import { eventually } from '../settle';
import { inNamespace } from './created';
import { Creation } from './creations';

/**
 * Each replica serves its own page. With PVCs, the page survives the pod's
 * deletion.
 */
export async function pagesKept(run: Run, creation: Creation): Promise<void> {
  const { ref, name } = creation;
  const where = inNamespace(creation);
  const page = (ordinal: number) =>
    run.kubectl.run([
      'get',
      '--raw',
      `/api/v1/namespaces/${ref.namespace}/pods/${ref.name}-${ordinal}:80/proxy/`,
    ]);
  const mark = `kept since ${ref.name} was created`;
  let before: string[] = [];
  await run.report.check(`${name}: two different pages`, async () => {
    before = [await page(0), await page(1)];
    if (before[0] === before[1]) throw new Error(`Both serve ${before[0]}`);
  });
  if (name !== 'web') return;
  await run.report.check(
    `${name}: pages survive the deletion of the pods`,
    async () => {
      // Only a volume that outlives the pod keeps a file that no init container writes.
      for (const ordinal of [0, 1]) {
        await run.kubectl.mustExec(ref.namespace, `${ref.name}-${ordinal}`, [
          'sh',
          '-c',
          `echo '${mark}' > /usr/share/nginx/html/mark.txt`,
        ]);
      }
      await run.kubectl.run(
        [...where, 'delete', 'pod', `${ref.name}-0`, `${ref.name}-1`],
        { timeoutMs: 90_000 },
      );
      await run.kubectl.run(
        [
          ...where,
          'rollout',
          'status',
          `statefulset/${ref.name}`,
          '--timeout=120s',
        ],
        { timeoutMs: 130_000 },
      );
      for (const ordinal of [0, 1]) {
        await eventually(20_000, async () => {
          const now = await page(ordinal);
          if (now !== before[ordinal]) {
            throw new Error(`${ref.name}-${ordinal} serves ${now}`);
          }
        });
        const { stdout } = await run.kubectl.exec(
          ref.namespace,
          `${ref.name}-${ordinal}`,
          ['cat', '/usr/share/nginx/html/mark.txt'],
        );
        if (stdout.trim() !== mark) {
          throw new Error(`The volume of ${ref.name}-${ordinal} is another.`);
        }
      }
    },
  );
}
