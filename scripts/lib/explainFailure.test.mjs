import assert from 'node:assert/strict';
import { test } from 'node:test';
import { writeFileSync } from 'node:fs';
import { explainFailure, explainSystemError } from './explainFailure.mjs';
import { root } from './paths.mjs';

for (const [output, expected] of [
  ['npm error code ENOSPC', /no space left/],
  [
    '➤ YN0001: RequestError: getaddrinfo ENOTFOUND example.com',
    /cannot be reached/,
  ],
  [
    'YN0028: The lockfile would have been modified',
    /yarn\.lock does not match/,
  ],
  ['npm error code E404', /lacks a package/],
  [
    'npm error code EACCES\nnpm error path /home/her/.npm/tmp\nnpm error errno -13',
    /^\/home\/her\/\.npm\/tmp is not writable$/,
  ],
  [
    "➤ YN0001: │ Error: EROFS: read-only file system, mkdir '/home/her/.yarn'",
    /^\/home\/her\/\.yarn is not writable$/,
  ],
  ['npm error code E401', /npm config list/],
  ['YN0041: Invalid authentication', /YARN_NPM_AUTH_TOKEN/],
  ['first\nsomething unheard of\n\n', /^something unheard of$/],
  ['', /^there was no output$/],
]) {
  test(`"${output.split('\n')[0].slice(0, 40)}" is explained`, () => {
    assert.match(explainFailure(output), expected);
  });
}

test('what names no path is about the checkout', () => {
  assert.equal(explainFailure('permission denied'), `${root} is not writable`);
});

test('an error of the system is one clause; any other is none', () => {
  const refused = code =>
    Object.assign(new Error(code), { code, syscall: 'mkdir' });
  assert.match(explainSystemError(refused('EROFS')), /is not writable/);
  const elsewhere = Object.assign(refused('EACCES'), { path: '/elsewhere' });
  assert.equal(explainSystemError(elsewhere), '/elsewhere is not writable');
  assert.match(explainSystemError(refused('EDQUOT')), /quota is exceeded/);
  assert.match(explainSystemError(refused('ENOSPC')), /no space left/);
  assert.equal(explainSystemError(new TypeError('EACCES')), undefined);
  assert.throws(
    () => writeFileSync('/dev/full', 'x'),
    error => /no space left/.test(explainSystemError(error)),
  );
});
