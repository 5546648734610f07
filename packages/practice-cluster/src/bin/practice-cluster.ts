import { startPracticeCluster } from '../startPracticeCluster';
import { parseArguments, USAGE } from './parseArguments';
import { writePrivateFile } from './writePrivateFile';

async function main(): Promise<void> {
  const options = parseArguments(process.argv.slice(2));
  if (options.help) {
    process.stdout.write(`${USAGE}\n`);
    return;
  }
  // The cluster stores nothing on disk, so the process can exit at once.
  for (const signal of ['SIGINT', 'SIGTERM'] as const) {
    process.once(signal, () => process.exit(0));
  }
  const cluster = await startPracticeCluster({ ...options, snapshots: true });
  writePrivateFile(options.kubeconfig, cluster.kubeconfig());
  if (options.tokens) {
    const { read, probe, create, repair, backup, admin } = cluster.tokens;
    const tokens = {
      url: cluster.url,
      readToken: read,
      probeToken: probe,
      createToken: create,
      repairToken: repair,
      backupToken: backup,
      adminToken: admin,
    };
    writePrivateFile(options.tokens, `${JSON.stringify(tokens)}\n`);
  }
  process.stdout.write(
    `export KUBECONFIG=${options.kubeconfig}\npractice-cluster: ready ${cluster.url}\n`,
  );
}

main().catch((error: NodeJS.ErrnoException) => {
  const sentence =
    error.code === 'EADDRINUSE'
      ? 'the port is in use; choose another with --port, or omit it for a free port'
      : error.message;
  process.stderr.write(`practice-cluster: ${sentence}\n`);
  process.exitCode = 1;
});
