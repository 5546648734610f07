import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { cache, root } from '../lib/paths.mjs';
import { runTool } from './runTool.mjs';
import { browserTests, scriptTests, unitTests } from './testRunners.mjs';

/**
 * A step's `execute`, which runs yarn commands until one fails.
 *
 * @param {string[][]} commands
 * @param {{ whenIdle?: boolean }} [options]
 */
const yarn = (commands, options) => async () => {
  for (const args of commands) {
    const result = await runTool(['yarn', ...args], options);
    if (!result.ok) return result;
  }
  return { ok: true };
};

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
  '--incremental',
  'true',
  '--tsBuildInfoFile',
  inCache('types'),
);

/** Browser tests need only the app, because they run the backend from source. */
const buildApp = yarn([['workspace', 'app', 'build']]);

/** Tests have time limits, so the checks beside them take only spare CPU time. */
const SPARE = { whenIdle: true };

/** The rest of `build:all`, which would build the app again. */
const buildPackages = () =>
  yarn(
    [
      ...(existsSync(join(root, 'dist-types')) ? [] : [['tsc']]),
      ['backstage-cli', 'repo', 'build'],
      ['workspace', 'backend', 'build', '--skip-build-dependencies'],
    ],
    SPARE,
  )();

/**
 * @param {string} name
 * @param {string[]} lanes - See `runSteps`.
 * @param {() => Promise<{ ok: boolean }>} execute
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
      step('api-reports', ['types'], yarn([['tsc'], ['api-reports', '--ci']])),
      step('knip', ['lint'], yarn([['knip']])),
      step('build', ['tests'], buildApp),
      step('browser', ALL_LANES, () => browserTests('standard'), 'build'),
    ].map(it => ({ ...it, isOptional: true })),
  ],
  slow: [
    step('types', ['types'], yarn([['tsc']], SPARE)),
    step('build', ['tests'], buildApp),
    step('scripts', ['tests'], () => scriptTests('slow')),
    step('unit', ['tests'], () => unitTests('slow')),
    step('browser', ['tests'], () => browserTests('slow'), 'build'),
    step(
      'api-reports',
      ['types'],
      yarn([['api-reports', '--ci']], SPARE),
      'types',
    ),
    step('knip', ['types'], yarn([['knip']], SPARE)),
    step('packages', ['types'], buildPackages, 'build'),
  ],
};
