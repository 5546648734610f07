import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { root } from '../lib/paths.mjs';
import { readSurface } from './readSurface.mjs';

const RELEASES = {
  '5f86ef7': ['export', 'config', 'reason', 'script'],
  fe085bea: ['export', 'config', 'reason', 'script', 'metric'],
  e308f2c3: ['export', 'config', 'reason', 'script', 'metric'],
  f9bda465: ['export', 'config', 'reason', 'script', 'metric'],
  '0f6091ba': ['export', 'config', 'reason', 'script', 'metric'],
};

/** `readSurface` of a released commit: one `subject: words` per line. Do not edit these files. */
const readReleased = commit =>
  readFileSync(new URL(`${commit}.txt`, import.meta.url), 'utf8')
    .trim()
    .split('\n')
    .map(line => /^(.+?):(?: (.*))?$/.exec(line))
    .map(([, subject, words]) => [subject, words?.split(', ') ?? []]);

const surface = readSurface(root);

for (const [commit, kinds] of Object.entries(RELEASES)) {
  const released = readReleased(commit);
  for (const kind of kinds) {
    test(`every ${kind} of ${commit} still exists, with its members and values`, () => {
      const subjects = released.filter(([subject]) => subject.startsWith(kind));
      assert.ok(subjects.length > 0);
      const missing = subjects.flatMap(([subject, words]) => {
        const now = surface.get(subject);
        if (!now) return [subject];
        return words.filter(it => !now.has(it)).map(it => `${subject} ${it}`);
      });
      assert.deepEqual(missing, []);
    });
  }
}
