import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { cache, root } from '../lib/paths.mjs';
import { freePort } from '../lib/ports.mjs';
import { run } from '../lib/run.mjs';
import { runWhenIdle } from '../lib/runWhenIdle.mjs';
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

const inRoot = env => ({
  cwd: root,
  env: { ...process.env, CI: 'true', ...env },
});

async function yarn(args, { env } = {}) {
  const { code } = await run('yarn', args, inRoot(env));
  return { ok: code === 0 };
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
      'test:unit',
      // One more than the cores that it is made for: tests with servers wait much.
      '--maxWorkers=3',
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

/** What it prints is shown at its end, so that it is not taken for another's. */
const check = (runner, name, args, needs) => ({
  name,
  lane: 'checks',
  needs,
  async execute() {
    const { code, output } = await runner('yarn', args, {
      ...inRoot(),
      quiet: true,
    });
    if (output) process.stdout.write(`${name}:\n${output}`);
    return { ok: code === 0 };
  },
});

/**
 * What `npm test` does. A step that needs another one is left out when that one
 * failed. Tests have time limits, so that checks for which none of them waits get
 * only what the tests leave of the machine.
 */
export const steps = [
  check(run, 'types', ['tsc']),
  check(runWhenIdle, 'api-reports', ['api-reports', '--ci'], 'types'),
  check(runWhenIdle, 'lint', ['lint']),
  check(runWhenIdle, 'prettier', ['prettier:check']),
  check(runWhenIdle, 'knip', ['knip']),
  check(runWhenIdle, 'openapi', ['openapi:lint']),
  { name: 'scripts', lane: 'tests', execute: scriptTests },
  { name: 'unit', lane: 'tests', execute: unitTests },
  {
    name: 'build',
    lane: 'tests',
    needs: 'types',
    execute: () => yarn(['build:all']),
  },
  { name: 'browser', lane: 'tests', needs: 'build', execute: browserTests },
];
