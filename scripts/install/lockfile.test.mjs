import assert from 'node:assert/strict';
import { test } from 'node:test';
import { publishedPackages } from '../packing/publishedPackages.mjs';
import { reuseLockedVersions } from './lockfile.mjs';

const lockfile = keys =>
  ['0.9.0', '0.10.1', '1.2.0', '2.0.0-next.1']
    .map(version => {
      const ranges = [version, ...(keys[version] ?? [])];
      const key = ranges.map(range => `@a/b@npm:${range}`).join(', ');
      return `\n"${key}":\n  version: ${version}\n  resolution: "@a/b@npm:${version}"\n`;
    })
    .join('');

for (const [range, version] of [
  ['^0.9.0', '0.9.0'],
  ['^0.9.0 || ^0.10.0', '0.10.1'],
  ['^0.9.0 || ^1.0.0 || ^2.0.0', '1.2.0'],
  ['^0.10.2', 'none'],
  ['^1.10.0', 'none'],
  ['workspace:^', 'none'],
]) {
  test(`${range} reuses ${version}`, () => {
    const needed = Array(2).fill(['@a/b', range]);
    const expected = lockfile({ [version]: [range] });
    const crlf = text => text.replaceAll('\n', '\r\n');
    assert.equal(reuseLockedVersions(lockfile({}), needed), expected);
    assert.equal(
      reuseLockedVersions(crlf(lockfile({})), needed),
      crlf(expected),
    );
  });
}

test('a range that is already locked keeps its version', () => {
  const range = '^0.9.0 || ^1.0.0';
  const text = lockfile({ '0.9.0': [range] });
  assert.equal(reuseLockedVersions(text, [['@a/b', range]]), text);
});

test('the plugins use only ranges that the installer understands', () => {
  for (const { manifest } of publishedPackages()) {
    for (const range of Object.values(manifest.dependencies)) {
      assert.match(range, /^(workspace:|\d)|^(\^\d+\.\d+\.\d+( \|\| |$))+$/);
    }
  }
});
