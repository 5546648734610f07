import { spawnSync } from 'node:child_process';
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
import { typeScriptArguments } from '../lib/typeScriptArguments.mjs';
import { scriptGroupOf, isRepeated } from '../testing/tiers.js';
import {
  addCounts,
  countJest,
  countPlaywright,
  countTap,
  listPlaywright,
  NONE,
  parseCounts,
  skippedByJest,
  skippedByPlaywright,
  skippedByTap,
} from './counts.mjs';
import { findChromium } from './findChromium.mjs';
import { runTool } from './runTool.mjs';
import { startPostgres } from './startPostgres.mjs';

const reports = join(cache, 'reports');

function freshReport(name) {
  mkdirSync(reports, { recursive: true });
  const file = join(reports, name);
  rmSync(file, { force: true });
  return file;
}

/** @typedef {'quick' | 'standard' | 'slow'} Tier */

/** @typedef {'released' | 'standard' | 'slow'} ScriptGroup */

/** @param {ScriptGroup} group */
async function runScriptGroup(group) {
  const tap = freshReport(`scripts-${group}.tap`);
  const folder = join(root, 'scripts');
  const files = readdirSync(folder, { recursive: true })
    .filter(name => name.endsWith('.test.mjs'))
    .map(name => join(folder, name));
  const { ok } = await runTool([
    process.execPath,
    '--test',
    // The default leaves one of two cores idle.
    '--test-concurrency=2',
    '--test-reporter=spec',
    '--test-reporter-destination=stdout',
    '--test-reporter=tap',
    `--test-reporter-destination=${tap}`,
    ...files
      .filter(file => scriptGroupOf(file) === group)
      .map(file => relative(root, file)),
  ]);
  const text = existsSync(tap) ? readFileSync(tap, 'utf8') : '';
  return {
    ok,
    counts: countTap(text),
    reasons: skippedByTap(text),
  };
}

/**
 * Runs the groups in turn, because the slow one starts Backstage on all cores.
 *
 * @param {...ScriptGroup} groups
 */
export async function scriptTests(...groups) {
  const results = [];
  for (const group of groups) results.push(await runScriptGroup(group));
  return {
    ok: results.every(it => it.ok),
    counts: results.map(it => it.counts).reduce(addCounts),
    reasons: results.flatMap(it => it.reasons),
  };
}

/** @param {Tier} tier */
export async function unitTests(tier) {
  const file = freshReport(`jest-${tier}.json`);
  const isSlow = tier === 'slow';
  const postgres = isSlow ? await startPostgres() : undefined;
  const { ok } = await runTool(
    [
      'yarn',
      'test:unit',
      // Sized for two cores. Slow tests often wait, so they get a third worker.
      `--maxWorkers=${isSlow ? 3 : 2}`,
      // A restarted worker loads and compiles every module again.
      `--workerIdleMemoryLimit=${isSlow ? 1500 : 1000}M`,
      `--reporters=${join(root, 'scripts/testing/QuietReporter.js')}`,
      '--json',
      `--outputFile=${file}`,
    ],
    { env: { ...postgres?.env, TEST_TIER: tier }, quiet: false },
  );
  await postgres?.stop();
  if (!existsSync(file)) return { ok };
  const counts = countJest(file, isSlow ? isRepeated : undefined);
  const reasons = skippedByJest(file);
  const hasOwnServer = Object.keys(process.env).some(it =>
    it.startsWith('BACKSTAGE_TEST_DATABASE_POSTGRES'),
  );
  // Backstage omits these tests instead of skipping them.
  if (isSlow && !postgres && !hasOwnServer)
    reasons.push('the database tests (requires PostgreSQL)');
  return { ok, counts, reasons };
}

/** @param {Tier} tier - `slow` runs all tests, and `standard` those tagged `@main`. */
export async function browserTests(tier) {
  const file = freshReport(`playwright-${tier}.json`);
  const filter = tier === 'slow' ? [] : ['--grep', '@main'];
  const command = ['yarn', 'playwright', 'test', ...filter];
  const { executable, reason } = await findChromium();
  const env = { PLAYWRIGHT_JSON_OUTPUT_FILE: file };
  if (!executable) {
    await runTool([...command, '--list', '--reporter=json'], { env });
    const skipped = listPlaywright(file).length;
    return { ok: true, skipped: reason, counts: { ...NONE, skipped } };
  }
  const { ok } = await runTool([...command, '--reporter=list,json'], {
    quiet: false,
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

/** Runs the backend against a real API server, controller manager and etcd. */
export async function controlPlaneTests() {
  const missing = [
    'kube-apiserver',
    'kube-controller-manager',
    'etcd',
    'kubectl',
  ].filter(
    program => spawnSync(program, ['--help'], { stdio: 'ignore' }).error,
  );
  if (missing.length > 0) {
    const skipped = `requires ${missing.join(', ')}`;
    return { ok: true, skipped, counts: { ...NONE, skipped: 1 } };
  }
  const { code, output } = await run(
    process.execPath,
    [...typeScriptArguments(), 'e2e-tests/control-plane/main.ts'],
    { cwd: root },
  );
  return { ok: code === 0, counts: parseCounts(output) };
}
