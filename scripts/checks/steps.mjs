import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
} from 'node:fs';
import { join, relative } from 'node:path';
import { cache, root } from '../lib/paths.mjs';
import { freePort } from '../lib/ports.mjs';
import { run } from '../lib/run.mjs';
import { runWhenIdle } from '../lib/runWhenIdle.mjs';
import { selectTests } from '../testing/tiers.js';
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

async function scriptTests(tier) {
  const tap = freshReport(`scripts-${tier}.tap`);
  const folder = join(root, 'scripts');
  const files = readdirSync(folder, { recursive: true })
    .filter(name => name.endsWith('.test.mjs'))
    .map(name => join(folder, name));
  const { code } = await run(
    process.execPath,
    [
      '--test',
      '--test-reporter=spec',
      '--test-reporter-destination=stdout',
      '--test-reporter=tap',
      `--test-reporter-destination=${tap}`,
      ...selectTests(tier, files).map(file => relative(root, file)),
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

async function unitTests(tier) {
  const file = freshReport(`jest-${tier}.json`);
  const isQuick = tier === 'quick';
  const postgres = isQuick ? undefined : await startPostgres();
  const { ok } = await yarn(
    [
      'test:unit',
      // Sized for two cores. Tests with servers often wait, so they get a third worker.
      `--maxWorkers=${isQuick ? 2 : 3}`,
      // A restarted worker loads and compiles every module again.
      '--workerIdleMemoryLimit=1500M',
      '--json',
      `--outputFile=${file}`,
    ],
    { env: { ...postgres?.env, TEST_TIER: tier } },
  );
  await postgres?.stop();
  if (!existsSync(file)) return { ok };
  return { ok, counts: countJest(file), reasons: skippedByJest(file) };
}

async function browserTests(tier) {
  const file = freshReport(`playwright-${tier}.json`);
  const filter = tier === 'slow' ? '--grep-invert' : '--grep';
  const command = ['playwright', 'test', filter, '@main'];
  const { executable, reason } = await findChromium();
  const env = { PLAYWRIGHT_JSON_OUTPUT_FILE: file };
  if (!executable) {
    await yarn([...command, '--list', '--reporter=json'], { env });
    const skipped = listPlaywright(file).length;
    return { ok: true, skipped: reason, counts: { ...NONE, skipped } };
  }
  const { ok } = await yarn([...command, '--reporter=list,json'], {
    env: {
      ...env,
      PLAYWRIGHT_CHROMIUM: executable,
      E2E_PORTS: (
        await Promise.all([freePort(), freePort(), freePort()])
      ).join(),
    },
  });
  if (!existsSync(file)) return { ok };
  return {
    ok,
    counts: countPlaywright(file),
    reasons: skippedByPlaywright(file),
  };
}

/** Browser tests need only the app, because they run the backend from source. */
const buildApp = () => yarn(['workspace', 'app', 'build']);

/** The rest of `build:all`, which would build the app again. */
async function buildPackages() {
  const commands = [
    ...(existsSync(join(root, 'dist-types')) ? [] : [['tsc']]),
    ['backstage-cli', 'repo', 'build'],
    ['workspace', 'backend', 'build', '--skip-build-dependencies'],
  ];
  for (const command of commands) {
    const result = await yarn(command);
    if (!result.ok) return result;
  }
  return { ok: true };
}

/**
 * A check prints its output when it ends, so that parallel steps do not
 * interleave.
 */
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

const tests = (name, execute, needs) => ({
  name,
  lane: 'tests',
  needs,
  execute,
});

/**
 * The steps of each tier. A step is skipped if the step that it needs has failed.
 * Tests have time limits, so checks that no test waits for run at the lowest priority.
 */
export const steps = {
  quick: [tests('unit', () => unitTests('quick'))],
  standard: [
    check(run, 'types', ['tsc']),
    check(runWhenIdle, 'api-reports', ['api-reports', '--ci'], 'types'),
    check(runWhenIdle, 'lint', ['lint']),
    check(runWhenIdle, 'prettier', ['prettier:check']),
    check(runWhenIdle, 'knip', ['knip']),
    check(runWhenIdle, 'openapi', ['openapi:lint']),
    check(runWhenIdle, 'manifests', [
      'backstage-cli',
      'repo',
      'fix',
      '--check',
      '--publish',
    ]),
    tests('scripts', () => scriptTests('standard')),
    tests('unit', () => unitTests('standard')),
    tests('build', buildApp),
    tests('browser', () => browserTests('standard'), 'build'),
  ],
  slow: [
    tests('scripts', () => scriptTests('slow')),
    tests('unit', () => unitTests('slow')),
    tests('build', buildApp),
    tests('browser', () => browserTests('slow'), 'build'),
    tests('packages', buildPackages, 'build'),
  ],
};
