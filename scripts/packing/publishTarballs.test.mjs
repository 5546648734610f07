import assert from 'node:assert/strict';
import { test } from 'node:test';
import { publishTarballs, readRegistry } from './publishTarballs.mjs';

const registry = 'https://registry.example.com/';

const TARBALLS = [
  ['backend', { node: '1.0.0', common: '1.0.0', zod: '^3' }],
  ['node', { common: '1.0.0' }],
  ['common', {}],
  ['installer'],
].map(([name, dependencies]) => ({
  manifest: { name, version: '1.0.0', dependencies },
  path: `${name}.tgz`,
}));

function fakeNpm({ existing, rejected } = {}) {
  const calls = [];
  return {
    calls,
    sent: () =>
      calls.filter(([verb]) => verb === 'publish').map(([, path]) => path),
    async run(args) {
      calls.push(args);
      const [verb, subject] = args;
      if (verb === 'publish')
        return { code: subject === rejected ? 1 : 0, output: '' };
      return subject === existing
        ? { code: 0, output: '1.0.0\n' }
        : { code: 1, output: 'E404' };
    },
  };
}

test('the registry must be a URL without credentials', () => {
  for (const text of [
    undefined,
    '',
    'npm',
    'example.com:4873',
    'https://',
    'https://a:b@example.com',
  ]) {
    assert.throws(() => readRegistry(text), /Nothing was published/);
  }
  assert.equal(readRegistry('https://registry.example.com'), registry);
});

test('dependencies are published first, and only to the named registry', async () => {
  const npm = fakeNpm();
  await publishTarballs(TARBALLS, { registry }, npm.run);
  assert.deepEqual(npm.sent(), [
    'common.tgz',
    'node.tgz',
    'backend.tgz',
    'installer.tgz',
  ]);
  for (const args of npm.calls) {
    assert.ok(args.includes(`--registry=${registry}`));
    assert.ok(args.includes(`--@stateful-apps:registry=${registry}`));
  }
});

test('an existing version is skipped, and a failure stops the release', async () => {
  const npm = fakeNpm({ existing: 'common@1.0.0', rejected: 'backend.tgz' });
  await assert.rejects(
    publishTarballs(TARBALLS, { registry }, npm.run),
    /backend@1.0.0 could not be published/,
  );
  assert.deepEqual(npm.sent(), ['node.tgz', 'backend.tgz']);
});

test('npm gets --dry-run and the tag for every package', async () => {
  const npm = fakeNpm();
  await publishTarballs(
    TARBALLS,
    { registry, tag: 'next', isDryRun: true },
    npm.run,
  );
  const dry = npm.calls.filter(
    it => it.includes('--dry-run') && it.includes('--tag=next'),
  );
  assert.equal(dry.length, npm.sent().length);
});
