import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import { root } from '../lib/paths.mjs';

const require = createRequire(import.meta.url);
const folder = mkdtempSync(join(tmpdir(), 'jest-config-'));
after(() => rmSync(folder, { recursive: true }));

const TEST = `import 'library';
import 'common';
import { sign } from './sign';
it('runs', () => expect(sign({ value: 1 })).toBe(1));`;

const FILES = {
  'node_modules/library/index.js': `export { never } from './unused';`,
  'node_modules/library/unused.js': `throw new Error('It was loaded.');`,
  'node_modules/common/index.js': 'module.exports = 1;',
  'first.test.ts': TEST,
  'second.test.ts': TEST,
  // No test reaches line 7.
  'sign.ts': `interface Amount {
  value: number;
}

export function sign({ value }: Amount): number {
  if (value < 0) {
    return -1;
  }
  return 1;
}`,
  // Prints the work on the libraries that compileOnce leaves to Jest.
  'Runtime.js': `const jestRuntime = require.resolve(${JSON.stringify(require.resolve('jest-runtime'))});
class Runtime extends require(jestRuntime).default {
  constructor(...args) {
    super(...args);
    for (const [part, name] of [[this.transformCache, 'transform'], [this.executor, 'compile']]) {
      const method = part[name];
      part[name] = (...values) => {
        const [, library] = /node_modules.(library|common).index/.exec(values.join()) ?? [];
        if (library) console.log(name, library);
        return method.apply(part, values);
      };
    }
  }
}
require.cache[jestRuntime].exports = { default: Runtime };
module.exports = require(process.env.RUNTIME).default ?? require(process.env.RUNTIME);`,
};
for (const [name, text] of Object.entries(FILES)) {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), text);
}

/** Runs both test files in one process, and returns the lines of standard output. */
async function runJest(runtime, settings = {}) {
  const swc = {
    path: require.resolve('@backstage/cli/config/jestSwcTransform'),
    options: { jsc: { parser: { syntax: 'typescript' } } },
  };
  const config = JSON.stringify({
    rootDir: folder,
    cacheDirectory: join(folder, 'cache'),
    runtime: join(folder, 'Runtime.js'),
    transform: { '\\.[jt]s$': [require.resolve('./sharedTransform'), swc] },
    transformIgnorePatterns: ['Runtime', root],
    ...settings,
  });
  const { stdout } = await promisify(execFile)(
    process.execPath,
    [require.resolve('jest/bin/jest'), '--runInBand', '--config', config],
    {
      cwd: root,
      timeout: 120_000,
      env: { ...process.env, RUNTIME: require.resolve(runtime) },
    },
  );
  return stdout.trim().split('\n');
}

test('Jest loads each module through the methods that compileOnce overrides', async () => {
  const perFile = ['library', 'common'].flatMap(it => [
    `transform ${it}`,
    `compile ${it}`,
  ]);
  assert.deepEqual(await runJest('jest-runtime'), [...perFile, ...perFile]);
});

for (const runtime of ['./NodeRuntime', './BrowserRuntime']) {
  test(`${runtime} transforms an ES module once and CommonJS never, and compiles both itself`, async () => {
    assert.deepEqual(await runJest(runtime), ['transform library']);
  });
}

// V8 counts the whole block that did not run.
for (const [coverageProvider, lines] of [
  ['babel', ['7']],
  ['v8', ['7', '8']],
]) {
  test(`coverage by ${coverageProvider} reports the lines of the source`, async () => {
    await runJest('./NodeRuntime', {
      collectCoverage: true,
      coverageProvider,
      coverageReporters: ['lcovonly'],
    });
    const report = readFileSync(join(folder, 'coverage', 'lcov.info'), 'utf8');
    assert.deepEqual(report.match(/(?<=^DA:)\d+(?=,0$)/gm), lines);
  });
}

for (const [when, code] of [
  ['in a test', `it('warns', () => console.warn('Ours'));`],
  ['while loading', `console.error('Ours'); it('passes', () => {});`],
]) {
  test(`a warning ${when} fails it, unless a library is known to cause it`, async () => {
    writeFileSync(
      join(folder, 'warning.case.ts'),
      `console.error('Warning: findDOMNode is deprecated'); ${code}`,
    );
    await assert.rejects(
      runJest('./NodeRuntime', {
        testMatch: ['**/*.case.ts'],
        setupFilesAfterEnv: [require.resolve('./failOnWarnings')],
        reporters: [require.resolve('./QuietReporter')],
      }),
      ({ stderr }) => /^ +Unexpected console\.\w+: Ours$/m.test(stderr),
    );
  });
}

test('Jest exits although a SQLite pool is still open', async () => {
  writeFileSync(
    join(folder, 'pool.open.ts'),
    `const knex = require(${JSON.stringify(join(root, 'node_modules/knex'))});
const config = { client: 'better-sqlite3', connection: { filename: ':memory:' }, useNullAsDefault: true };
it('queries', async () => { await knex(config).raw('select 1'); }, 60_000);`,
  );
  await runJest('./NodeRuntime', {
    testMatch: ['**/pool.open.ts'],
    testEnvironment: require.resolve('./NodeEnvironment'),
  });
});
