import { Run } from '../Run';
import { inNamespace } from './created';
import { Creation } from './creations';

/**
 * The preStop hook can leave the cluster, although that requires TLS and a
 * token.
 */
export async function serverLeavesFirst(
  run: Run,
  creation: Creation,
): Promise<void> {
  const { ref } = creation;
  await run.report.check('guarded consul: a server leaves first', async () => {
    const [leaving, witness] = [`${ref.name}-2`, `${ref.name}-0`];
    const since = new Date().toISOString();
    const where = inNamespace(creation);
    await run.kubectl.run([...where, 'delete', 'pod', leaving]);
    const log = await run.kubectl.run([
      ...[...where, 'logs', witness, `--since-time=${since}`],
    ]);
    const left = log
      .split('\n')
      .find(line => line.includes(`EventMemberLeave: ${leaving}`));
    if (!left) throw new Error(`${witness} saw no leave:\n${log}`);
    await run.kubectl.run(
      [
        ...[...where, 'rollout', 'status', `statefulset/${ref.name}`],
        '--timeout=120s',
      ],
      { timeoutMs: 130_000 },
    );
    return left.trim();
  });
}
