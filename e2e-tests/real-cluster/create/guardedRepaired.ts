import { RepairApiDriver } from '../repair/RepairApiDriver';
import { Run } from '../Run';
import { eventually } from '../settle';
import { inNamespace } from './created';
import { Creation } from './creations';

const KEY = 'test/before-the-loss';

/**
 * A cluster with TLS and ACLs recovers from quorum loss with its data,
 * including its tokens.
 */
export async function guardedRepaired(
  run: Run,
  creation: Creation,
): Promise<void> {
  const { ref } = creation;
  const desk = new RepairApiDriver(run, ref);
  const [survivor, ...lost] = [0, 1, 2].map(
    ordinal => `${ref.name}-${ordinal}`,
  );
  const kv = (pod: string, ...words: string[]) =>
    run.kubectl.mustExec(ref.namespace, pod, ['consul', 'kv', ...words]);
  await run.report.check(
    'guarded consul: a lost quorum is repaired',
    async () => {
      await eventually(120_000, () => kv(survivor, 'put', KEY, 'kept'));
      const claims = lost.map(pod => `data-${pod}`);
      const remove = (...words: string[]) =>
        run.kubectl.run([...inNamespace(creation), 'delete', ...words]);
      await remove('persistentvolumeclaim', ...claims, '--wait=false');
      await remove('pod', ...lost, '--force', '--grace-period=0');
      await readyWithoutLeader(run, creation, survivor);
      const told = await desk.done(await desk.begin({ repair: 'quorum' }));
      const read = await kv(lost[0], 'get', KEY);
      if (read !== 'kept') throw new Error(`The key holds ${read}.`);
      return told;
    },
  );
}

/**
 * The readiness probe requires no leader, so clients can still reach the
 * survivor.
 */
async function readyWithoutLeader(
  run: Run,
  creation: Creation,
  pod: string,
): Promise<void> {
  const { namespace } = creation.ref;
  await eventually(60_000, async () => {
    const { code } = await run.kubectl.exec(namespace, pod, [
      ...['consul', 'kv', 'get', KEY],
    ]);
    if (code === 0) throw new Error('There is still a leader.');
  });
  // The timeout is longer than three probe failures.
  await run.kubectl
    .run([
      ...inNamespace(creation),
      ...['wait', `pod/${pod}`, '--for=condition=Ready=false', '--timeout=45s'],
    ])
    .then(
      () => {
        throw new Error(`${pod} is not ready without a leader.`);
      },
      () => {},
    );
}
