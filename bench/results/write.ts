import { readFile, writeFile } from 'node:fs/promises';
import { cpus, loadavg, totalmem } from 'node:os';
import { join } from 'node:path';
import { readCommit } from '../../e2e-tests/real-cluster/readCommit';
import { Options } from '../options';
import { toMarkdown } from './format';
import { method } from './method';
import { Result } from './Result';

/** Figures from other commands, such as those of a real cluster, follow this line. */
const END_OF_GENERATED =
  '<!-- End of the generated part. `npm run bench -- --write` keeps everything below. -->';

/** Rewrites the generated part of `docs/benchmarks.md`, and returns the file's path. */
export async function write(
  checkout: string,
  results: Result[],
  options: Options,
): Promise<string> {
  const file = join(checkout, 'docs', 'benchmarks.md');
  const before = await readFile(file, 'utf8');
  const end = before.indexOf(END_OF_GENERATED);
  if (end < 0) {
    throw new Error(
      `${file} was not written, because its other figures would be lost. Restore this line above them: ${END_OF_GENERATED}`,
    );
  }
  const text = `# Benchmarks

## Load and latency

Measured with \`npm run bench -- --write\` at ${await circumstances(
    checkout,
  )} The baseline is the Kubernetes plugin alone.

${toMarkdown(results)}

### Method

${method(options)}

${before.slice(end)}`;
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
    // Other work on the machine shows here: the benchmark alone keeps it below 2.
    `15-minute load average ${loadavg()[2].toFixed(1)}.`,
  ].join(', ');
}
