import { join } from 'node:path';
import { cache } from '../lib/paths.mjs';
import { checkImports } from '../packing/checkImports.mjs';
import { publishedPackages } from '../packing/publishedPackages.mjs';
import { runTool } from './runTool.mjs';
import {
  browserTests,
  controlPlaneTests,
  scriptTests,
  unitTests,
} from './testRunners.mjs';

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
const fileCache = name =>
  process.env.CI
    ? []
    : [
        '--cache',
        '--cache-strategy=content',
        `--cache-location=${join(cache, 'checks', name)}`,
      ];

/** The native compiler is called by path, because `tsc` is TypeScript 5. */
const checkTypes = inTurn(
  ...['tsconfig.check.json', 'scripts/tsconfig.json'].map(
    project => () =>
      runTool([
        process.execPath,
        'node_modules/@typescript/native/bin/tsc',
        ...['--project', project],
        // Each checker has its own copy of the types.
        ...['--checkers', '2'],
      ]),
  ),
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

const writeDeclarations = once(yarn([['tsc']], SPARE));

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
  async () => {
    checkImports(publishedPackages());
    return { ok: true };
  },
);

/**
 * @param {string} name
 * @param {string[]} lanes - See `runSteps`.
 * @param {Task} execute
 * @param {string} [needs] - The step that must pass first.
 */
const step = (name, lanes, execute, needs) => ({ name, lanes, execute, needs });
const optional = it => ({ ...it, isOptional: true });

/** @param {{ whenIdle?: boolean }} [options] */
const styleChecks = options =>
  Object.entries({
    lint: ['lint', ...fileCache('lint')],
    prettier: ['prettier:check', ...fileCache('prettier')],
    openapi: ['openapi:lint'],
    manifests: ['backstage-cli', 'repo', 'fix', '--check', '--publish'],
  }).map(([name, args]) => step(name, ['lint'], yarn([args], options)));

const ALL_LANES = ['types', 'lint', 'tests'];

/** The steps of each tier. */
export const steps = {
  quick: [step('unit', ['tests'], () => unitTests('quick'))],
  standard: [
    step('types', ['types'], checkTypes),
    step('released', ['tests'], () => scriptTests('released')),
    ...[
      ...styleChecks(),
      step('scripts', ['tests'], () => scriptTests('standard')),
    ].map(optional),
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
    ].map(optional),
  ],
  slow: [
    step('build', ['tests'], buildApp),
    step('scripts', ['tests'], () => scriptTests('standard', 'slow')),
    step('control-plane', ['tests'], controlPlaneTests),
    step('unit', ['tests'], () => unitTests('slow')),
    step(
      'browser',
      ['tests'],
      inTurn(buildApp, () => browserTests('slow')),
      'build',
    ),
    ...styleChecks(SPARE),
    step('api-reports', ['checks'], apiReports),
    step('knip', ['checks'], yarn([['knip']], SPARE)),
    // Packing rewrites each package.json, which the style checks read.
    step('packages', ['checks', 'lint'], buildPackages, 'build'),
  ],
};
