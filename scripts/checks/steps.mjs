import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { cache, root } from '../lib/paths.mjs';
import { freePort } from '../lib/ports.mjs';
import { run } from '../lib/run.mjs';
import {
  countJest,
  countPlaywright,
  countTap,
  listPlaywright,
  NONE,
  skippedByJest,
  skippedByPlaywright,
  skippedByTap,
} from './counts.mjs';
import { findChromium } from './findChromium.mjs';
import { startPostgres } from './startPostgres.mjs';

const reports = join(cache, 'reports');

function freshReport(name) {
  mkdirSync(reports, { recursive: true });
  const file = join(reports, name);
  rmSync(file, { force: true });
  return file;
}

async function yarn(args, { env, quiet } = {}) {
  const { code, output } = await run('yarn', args, {
    cwd: root,
    env: { ...process.env, CI: 'true', ...env },
    quiet,
  });
  return { ok: code === 0, output };
}

async function scriptTests() {
  const tap = freshReport('scripts.tap');
  const { code } = await run(
    process.execPath,
    [
      '--test',
      '--test-reporter=spec',
      '--test-reporter-destination=stdout',
      '--test-reporter=tap',
      `--test-reporter-destination=${tap}`,
      'scripts/**/*.test.mjs',
    ],
    { cwd: root },
  );
  const text = existsSync(tap) ? readFileSync(tap, 'utf8') : '';
  return {
    ok: code === 0,
    counts: countTap(text),
    reasons: skippedByTap(text),
  };
}

async function unitTests() {
  const file = freshReport('jest.json');
  const postgres = await startPostgres();
  const { ok } = await yarn(
    [
      'backstage-cli',
      'repo',
      'test',
      // One more than the cores that it is made for: tests with servers wait much.
      '--maxWorkers=3',
      // Jest's five seconds are soon over for a worker that shares its core.
      '--testTimeout=30000',
      // A worker that is started anew reads and compiles every module again.
      '--workerIdleMemoryLimit=1500M',
      '--json',
      `--outputFile=${file}`,
    ],
    { env: postgres?.env },
  );
  await postgres?.stop();
  if (!existsSync(file)) return { ok };
  return { ok, counts: countJest(file), reasons: skippedByJest(file) };
}

async function browserTests() {
  const file = freshReport('playwright.json');
  const { executable, reason } = await findChromium();
  const env = { PLAYWRIGHT_JSON_OUTPUT_FILE: file };
  if (!executable) {
    await yarn(['playwright', 'test', '--list', '--reporter=json'], { env });
    const skipped = listPlaywright(file).length;
    return { ok: true, skipped: reason, counts: { ...NONE, skipped } };
  }
  const { ok } = await yarn(['playwright', 'test', '--reporter=list,json'], {
    env: {
      ...env,
      PLAYWRIGHT_CHROMIUM: executable,
      E2E_PORTS: (await Promise.all([freePort(), freePort()])).join(),
    },
  });
  if (!existsSync(file)) return { ok };
  return {
    ok,
    counts: countPlaywright(file),
    reasons: skippedByPlaywright(file),
  };
}

const check =
  (...args) =>
  () =>
    yarn(args);

/** What it prints is shown at its end, so that it is not taken for another's. */
const concurrentCheck = (name, script) => ({
  name,
  concurrent: true,
  async execute() {
    const { ok, output } = await yarn([script], { quiet: true });
    if (output) process.stdout.write(`${name}:\n${output}`);
    return { ok };
  },
});

/**
 * What `npm test` does, in this order. A step that needs another one is left
 * out when that one failed. Those that are `concurrent` need nothing and have no
 * tight time limits, so that they lose nothing by sharing the machine.
 */
export const steps = [
  concurrentCheck('types', 'tsc'),
  { name: 'scripts', concurrent: true, execute: scriptTests },
  concurrentCheck('prettier', 'prettier:check'),
  concurrentCheck('lint', 'lint'),
  concurrentCheck('knip', 'knip'),
  concurrentCheck('openapi', 'openapi:lint'),
  {
    name: 'api-reports',
    needs: 'types',
    execute: check('api-reports', '--ci'),
  },
  { name: 'unit', execute: unitTests },
  { name: 'build', execute: check('build:all') },
  { name: 'browser', needs: 'build', execute: browserTests },
];
