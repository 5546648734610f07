import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import ts from 'typescript';
import { root } from '../lib/paths.mjs';
import { readSurface } from './readSurface.mjs';

const RELEASES = {
  '5f86ef7': ['export', 'config', 'reason', 'script'],
  fe085bea: ['export', 'config', 'reason', 'script', 'metric'],
  e308f2c3: ['export', 'config', 'reason', 'script', 'metric'],
  f9bda465: ['export', 'config', 'reason', 'script', 'metric'],
  '0f6091ba': ['export', 'config', 'reason', 'script', 'metric'],
  ea66afcb: ['export', 'config', 'reason', 'script', 'metric'],
  '78c6d437': ['export', 'config', 'reason', 'script', 'metric'],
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

/** The export statements of a file in `-common`'s `src`. */
function statementsOf(name) {
  const file = `${root}/plugins/stateful-apps-common/src/${name}`;
  const text = readFileSync(file, 'utf8');
  return ts.createSourceFile(file, text, ts.ScriptTarget.ESNext, true)
    .statements;
}

const isInternal = statement => statement.getFullText().includes('@internal');

test('compat.ts exports only names that 0f6091ba exported', () => {
  const released = new Map(readReleased('0f6091ba'));
  const added = statementsOf('compat.ts')
    .flatMap(
      it => it.exportClause?.elements.map(({ name }) => name.text) ?? '*',
    )
    .filter(name => !released.has(`export plugin-common ${name}`));
  assert.deepEqual(added, []);
});

test('every export of internal.ts is tagged @internal, and none of index.ts', () => {
  const misplaced = [
    ...statementsOf('index.ts').filter(isInternal),
    ...statementsOf('internal.ts').filter(it => !isInternal(it)),
  ];
  assert.deepEqual(
    misplaced.map(it => it.getText()),
    [],
  );
});
