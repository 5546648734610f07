import { createInterface } from 'node:readline';

/**
 * Prints a program's lines, prefixed with its name. Skips lines for which
 * `onLine(line, isStderr)` returns `false`.
 */
export function showOutput(child, name, onLine = () => {}) {
  for (const stream of [child.stdout, child.stderr]) {
    createInterface({ input: stream, crlfDelay: Infinity }).on('line', line => {
      if (onLine(line, stream === child.stderr) === false) return;
      process.stdout.write(`${name.padEnd(8)} ${line}\n`);
    });
  }
}
