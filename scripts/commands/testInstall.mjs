import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { NONE } from '../checks/counts.mjs';
import { runSteps } from '../checks/runSteps.mjs';
import { installSteps } from '../install-test/steps.mjs';
import { readOptions } from '../lib/readOptions.mjs';
import { say } from '../lib/say.mjs';
import { yarnSettings } from '../lib/yarnSettings.mjs';
import { chooseSteps, report } from './test.mjs';

/** Installs the plugins in a new Backstage, and tests them there. */
export default async function testInstall(args) {
  const { keep, newest, node, ...chosen } = readOptions(args, {
    keep: { type: 'boolean' },
    newest: { type: 'boolean' },
    node: { type: 'string' },
    only: { type: 'string' },
    skip: { type: 'string' },
  });
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'install-test-')));
  if (!keep) {
    process.once('exit', () =>
      rmSync(folder, { recursive: true, force: true }),
    );
  }
  say(`working in ${folder}`);
  Object.assign(process.env, await yarnSettings(), {
    // The installer's clone is then removed with the folder, even after a kill.
    TMPDIR: folder,
    // Nothing has to be compiled, as in this workspace.
    YARN_ENABLE_SCRIPTS: 'false',
    YARN_ENABLE_TELEMETRY: 'false',
    YARN_ENABLE_IMMUTABLE_INSTALLS: 'false',
  });
  const steps = chooseSteps(
    installSteps(folder, { newest, node: node && resolve(node) }),
    chosen,
  );
  const results = await runSteps(steps, say);
  const skipped = { ...NONE, skipped: 1 };
  return report(
    results.map(result =>
      result.state === 'skipped' ? { ...result, counts: skipped } : result,
    ),
  );
}
