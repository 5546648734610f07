import { isStopping } from '../lib/children.mjs';
import { Problem } from '../lib/Problem.mjs';

/** Never resolves. Rejects as soon as one of the programs exits. */
export function whileRunning(programs) {
  return new Promise((_, reject) => {
    for (const [name, child] of Object.entries(programs)) {
      child.on('error', cause =>
        reject(new Problem(`${name} could not be started: ${cause.message}.`)),
      );
      child.on('close', code => {
        if (isStopping()) return;
        reject(
          new Problem(
            `${name} stopped with exit code ${code}. See the output above.`,
          ),
        );
      });
    }
  });
}
