import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { root } from '../lib/paths.mjs';
import { readSurface } from './readSurface.mjs';

/** `readSurface` of the released commit, 5f86ef7: one `subject: words` per line. Do not edit it. */
const released = readFileSync(new URL('surface.txt', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map(line => /^(.+?):(?: (.*))?$/.exec(line))
  .map(([, subject, words]) => [subject, words?.split(', ') ?? []]);

const surface = readSurface(root);

for (const kind of ['export', 'config', 'reason', 'script']) {
  test(`every released ${kind} still exists, with its members and values`, () => {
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
