import { Run } from '../Run';
import { eventually } from '../settle';
import { completed, inNamespace, mustSay, refused } from './created';
import { Creations } from './creations';

const HEALTHY_MS = 180_000;

/**
 * A running Consul cluster is changed only while it is healthy, and keeps its
 * data.
 */
export async function serversReplaced(
  run: Run,
  { changes: { fewer, newer } }: Creations,
): Promise<void> {
  const { ref } = newer;
  const isHealthy = async () =>
    (await run.api.app(ref)).verdict.state === 'healthy';
  const consul = (...command: string[]) =>
    run.kubectl.mustExec(ref.namespace, `${ref.name}-0`, [
      'consul',
      ...command,
    ]);

  await run.report.check(
    'changed: to one server at once is refused',
    async () => {
      mustSay((await refused(run, fewer)).text, /too few to keep quorum/);
    },
  );
  await run.report.check(
    'changed: no new image while a server is down',
    async () => {
      await consul('kv', 'put', 'test/rolled', 'kept');
      await run.kubectl.run([
        ...inNamespace(newer),
        'delete',
        'pod',
        `${ref.name}-2`,
        '--wait=false',
      ]);
      await eventually(30_000, async () => {
        if (await isHealthy()) throw new Error('It still counts as healthy.');
      });
      const { text } = await refused(run, newer);
      mustSay(text, /not known to be healthy/);
      const [set] = await run.kubectl.get([
        ...inNamespace(newer),
        `statefulset/${ref.name}`,
      ]);
      if (set.metadata.generation !== 1) throw new Error('The set changed.');
    },
  );
  await run.report.check(
    'changed: no new image while servers have no time to become voters',
    async () => {
      await eventually(HEALTHY_MS, async () => {
        if (!(await isHealthy())) throw new Error('It does not get healthy.');
      });
      const { text } = await refused(run, newer);
      mustSay(text, /faster than a new server becomes a voter/);
    },
  );
  await run.report.check(
    'changed: a new image once they have, and the data are kept',
    async () => {
      await run.kubectl.run([
        ...inNamespace(newer),
        'patch',
        'statefulset',
        ref.name,
        '--type=merge',
        '--patch={"spec":{"minReadySeconds":30}}',
      ]);
      // The status right after the patch may still describe the previous
      // generation.
      await eventually(HEALTHY_MS, async () => {
        const [{ metadata, spec, status }] = await run.kubectl.get([
          ...inNamespace(newer),
          `statefulset/${ref.name}`,
        ]);
        const isAvailable =
          status.observedGeneration === metadata.generation &&
          status.availableReplicas === spec.replicas;
        if (!isAvailable || !(await isHealthy())) {
          throw new Error('It does not get healthy.');
        }
      });
      const { text } = await completed(run, newer);
      mustSay(text, /Without a PVC, each server starts empty/);
      const pods = await run.kubectl.get([
        ...inNamespace(newer),
        'pods',
        '--selector',
        `app=${ref.name}`,
      ]);
      const images = pods.map(({ spec }) => spec.containers[0].image);
      if (images.some(image => image !== newer.input.image)) {
        throw new Error(`The pods run ${images.join(', ')}.`);
      }
      const value = await consul('kv', 'get', 'test/rolled');
      if (value !== 'kept') throw new Error(`The key holds ${value}.`);
    },
  );
}
