import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { cache, root } from '../lib/paths.mjs';
import { runTool } from './runTool.mjs';
import { browserTests, scriptTests, unitTests } from './testRunners.mjs';

/** @typedef {() => Promise<{ ok: boolean }>} Task */

/**
 * Runs tasks until one fails, and has the result of the last one.
 *
 * @param {...Task} tasks
 * @returns {Task}
 */
const inTurn =
  (...tasks) =>
  async () => {
    let result = { ok: true };
    for (const task of tasks) if (result.ok) result = await task();
    return result;
  };

/**
 * @param {string[][]} commands
 * @param {{ whenIdle?: boolean }} [options]
 */
const yarn = (commands, options) =>
  inTurn(...commands.map(args => () => runTool(['yarn', ...args], options)));

/** CI trusts no cache: a file's result can depend on files that a cache ignores. */
const usesCaches = !process.env.CI;
const cached = (...flags) => (usesCaches ? flags : []);
const inCache = name => join(cache, 'checks', name);
const fileCache = name =>
  cached(
    '--cache',
    '--cache-strategy=content',
    `--cache-location=${inCache(name)}`,
  );

/** It writes no declarations, because their order would change the API reports. */
const incremental = cached(
  '--noEmit',
  // With stripped declarations, the cache would miss every change to an internal export.
  '--stripInternal',
  'false',
  '--incremental',
  'true',
  '--tsBuildInfoFile',
  inCache('types'),
);

/** Tests have time limits, so the checks beside them take only spare CPU time. */
const SPARE = { whenIdle: true };

/**
 * A task that several steps share.
 *
 * @param {Task} task
 * @returns {Task}
 */
function once(task) {
  let result;
  return () => (result ??= task());
}

/** Browser tests need only the app, because they run the backend from source. */
const buildApp = once(yarn([['workspace', 'app', 'build']]));

/** In CI, the step `types` of `npm test` has already written them. */
const writeDeclarations = once(() => {
  const exist = !usesCaches && existsSync(join(root, 'dist-types'));
  return yarn(exist ? [] : [['tsc']], SPARE)();
});

const apiReports = inTurn(
  writeDeclarations,
  yarn([['api-reports', '--ci']], SPARE),
);

/** The rest of `build:all`, which would build the app again. */
const buildPackages = inTurn(
  writeDeclarations,
  buildApp,
  yarn(
    [
      ['backstage-cli', 'repo', 'build'],
      ['workspace', 'backend', 'build', '--skip-build-dependencies'],
    ],
    SPARE,
  ),
);

/**
 * @param {string} name
 * @param {string[]} lanes - See `runSteps`.
 * @param {Task} execute
 * @param {string} [needs] - The step that must pass first.
 */
const step = (name, lanes, execute, needs) => ({ name, lanes, execute, needs });

const ALL_LANES = ['types', 'lint', 'prettier', 'tests'];

/** The steps of each tier. */
export const steps = {
  quick: [step('unit', ['tests'], () => unitTests('quick'))],
  standard: [
    step('types', ['types'], yarn([['tsc', ...incremental]])),
    step('lint', ['lint'], yarn([['lint', ...fileCache('lint')]])),
    step(
      'prettier',
      ['prettier'],
      yarn([['prettier:check', ...fileCache('prettier')]]),
    ),
    step('scripts', ['tests'], () => scriptTests('standard')),
    step('openapi', ['tests'], yarn([['openapi:lint']])),
    step(
      'manifests',
      ['tests'],
      yarn([['backstage-cli', 'repo', 'fix', '--check', '--publish']]),
    ),
    step('unit', ALL_LANES, () => unitTests('standard')),
    ...[
      step('api-reports', ['types'], apiReports),
      step('knip', ['lint'], yarn([['knip']])),
      step('build', ['tests'], buildApp),
      step(
        'browser',
        ALL_LANES,
        inTurn(buildApp, () => browserTests('standard')),
        'build',
      ),
    ].map(it => ({ ...it, isOptional: true })),
  ],
  slow: [
    step('build', ['tests'], buildApp),
    step('scripts', ['tests'], () => scriptTests('slow')),
    step('unit', ['tests'], () => unitTests('slow')),
    step(
      'browser',
      ['tests'],
      inTurn(buildApp, () => browserTests('slow')),
      'build',
    ),
    step('api-reports', ['checks'], apiReports),
    step('knip', ['checks'], yarn([['knip']], SPARE)),
    step('packages', ['checks'], buildPackages, 'build'),
  ],
};
