import { writeFile } from 'node:fs/promises';
import { cpus, loadavg, totalmem } from 'node:os';
import { join } from 'node:path';
import { readCommit } from '../../e2e-tests/real-cluster/readCommit';
import { toMarkdown } from './format';
import { Result } from './Result';

/** Writes `docs/design/load-benchmark.md`, and returns the file's path. */
export async function write(
  checkout: string,
  results: Result[],
): Promise<string> {
  const file = join(checkout, 'docs', 'design', 'load-benchmark.md');
  const text = `# Load and latency

Measured with \`npm run bench -- --write\` at ${await circumstances(checkout)} The baseline is the Kubernetes plugin alone, unless a row names informers. The ratio is the baseline's figure divided by this plugin's. Figures of unlike work have no ratio. \`bench/README.md\` describes the method.

${toMarkdown(results)}
`;
  await writeFile(file, text);
  return file;
}

/** The commit and the hardware of this run. */
async function circumstances(checkout: string): Promise<string> {
  const [{ model }] = cpus();
  const gibibytes = Math.round(totalmem() / 2 ** 30);
  return [
    `commit ${await readCommit(checkout)}`,
    `${cpus().length} cores (${model})`,
    `${gibibytes} GiB`,
    `Node.js ${process.versions.node}`,
    // The benchmark alone keeps the load below 2, so more reveals other work.
    `15-minute load average ${loadavg()[2].toFixed(1)}.`,
  ].join(', ');
}
