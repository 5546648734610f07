import { isStopping, startChild } from './children.mjs';

const KEPT_CHARACTERS = 100_000;

/**
 * Runs a program and streams its output, unless `quiet` is set. Returns the
 * exit code and the end of the output. Never resolves once a signal is stopping
 * this process, so that nothing else starts or prints.
 */
export function run(command, args, { quiet = false, ...options } = {}) {
  return new Promise((resolve, reject) => {
    const child = startChild(command, args, options);
    let output = '';
    for (const [stream, shown] of [
      [child.stdout, process.stdout],
      [child.stderr, process.stderr],
    ]) {
      stream.setEncoding('utf8');
      stream.on('data', text => {
        output = (output + text).slice(-KEPT_CHARACTERS);
        if (!quiet) shown.write(text);
      });
    }
    child.on('error', reject);
    child.on('close', code => {
      if (!isStopping()) resolve({ code: code ?? 1, output });
    });
  });
}
