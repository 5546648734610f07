import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root } from '../lib/paths.mjs';
import { publishedPackages } from './publishedPackages.mjs';

test('the installation names the file of every published package', () => {
  const page = readFileSync(join(root, 'docs', 'install.md'), 'utf8');
  const [, json] = /```json\s+(\{\s+"resolutions"[^`]+)```/.exec(page) ?? [];
  assert.deepEqual(
    JSON.parse(json).resolutions,
    Object.fromEntries(
      publishedPackages().map(({ manifest, file }) => [
        manifest.name,
        `file:./dist-packages/${file}`,
      ]),
    ),
  );
});

test('what a published package needs of this workspace is published as well', () => {
  const packages = publishedPackages();
  const names = packages.map(({ manifest }) => manifest.name);
  const needed = packages.flatMap(({ manifest }) =>
    Object.entries(manifest.dependencies)
      .filter(([, range]) => range.startsWith('workspace:'))
      .map(([name]) => name),
  );
  assert.notEqual(needed.length, 0);
  assert.deepEqual(
    needed.filter(name => !names.includes(name)),
    [],
  );
});

test('published packages require exactly their own version of each other', () => {
  const ranges = publishedPackages()
    .flatMap(({ manifest }) => Object.values(manifest.dependencies))
    .filter(range => range.startsWith('workspace:'));
  assert.deepEqual(new Set(ranges), new Set(['workspace:*']));
});

test('every package has a copy of the license, because Yarn packs only its folder', () => {
  const license = folder => readFileSync(join(folder, 'LICENSE'), 'utf8');
  for (const { folder } of publishedPackages()) {
    assert.equal(license(folder), license(root), folder);
  }
});

test('each README says where the manual is, because no tarball has the linked pages', () => {
  for (const { folder } of publishedPackages()) {
    assert.match(
      readFileSync(join(folder, 'README.md'), 'utf8'),
      /`dist-packages\/docs`/,
    );
  }
});
