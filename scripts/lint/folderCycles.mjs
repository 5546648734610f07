// Fails if folders of a package import each other, at any depth. ESLint's
// `import/no-cycle` sees only cycles between files, and ignores types.

import { globSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import ts from 'typescript';

const SOURCES = '{plugins,packages}/*/src/**/*.{ts,tsx}';
/** Tests may import anything. */
const TESTS = /\.test\.|\/(__\w+__|testing)\/|\/(testUtils|setupTests)\.ts$/;
const ENDINGS = ['.ts', '.tsx', '/index.ts', '/index.tsx'];
/** How many imports are shown for each step of a cycle. */
const SHOWN = 3;

const files = new Set(globSync(SOURCES).filter(it => !TESTS.test(it)));

function importsOf(file) {
  return ts
    .preProcessFile(readFileSync(file, 'utf8'))
    .importedFiles.filter(it => it.fileName.startsWith('.'))
    .map(it => posix.join(posix.dirname(file), it.fileName))
    .flatMap(
      path => ENDINGS.map(it => path + it).find(it => files.has(it)) ?? [],
    );
}

/** The file or folder that contains `file`, directly below the folder that it shares with `other`. */
function branchOf(file, other) {
  const [own, others] = [file, other].map(it => it.split('/'));
  const depth = own.findIndex((name, index) => name !== others[index]);
  return own.slice(0, depth + 1).join('/');
}

/**
 * The imports between the entries of each folder. Files are entries too, so
 * that a file beside two folders cannot hide their cycle.
 *
 * @type {Map<string, Map<string, string[]>>}
 */
const graph = new Map();
for (const file of files)
  for (const target of importsOf(file))
    graph
      .getOrInsert(branchOf(file, target), new Map())
      .getOrInsert(branchOf(target, file), [])
      .push(`${file} imports ${target}`);

/** The shortest path from an entry back to itself. */
function findCycle(start) {
  const paths = new Map([[start, [start]]]);
  for (const [entry, path] of paths)
    for (const next of graph.get(entry)?.keys() ?? []) {
      if (next === start) return [...path, start];
      paths.getOrInsert(next, [...path, next]);
    }
  return undefined;
}

const reported = new Set();
for (const entry of [...graph.keys()].sort()) {
  const cycle = !files.has(entry) && !reported.has(entry) && findCycle(entry);
  if (!cycle) continue;
  const names = cycle.map(it => posix.basename(it)).join(' → ');
  console.error(`Import cycle in ${posix.dirname(entry)}: ${names}`);
  for (const [index, next] of cycle.slice(1).entries()) {
    reported.add(next);
    const imports = graph.get(cycle[index]).get(next);
    for (const line of imports.slice(0, SHOWN)) console.error(`  ${line}`);
    if (imports.length > SHOWN)
      console.error(`  and ${imports.length - SHOWN} more`);
  }
}
if (reported.size > 0) {
  console.error('See "Import rules" in contributing/code.md.');
  process.exitCode = 1;
}
