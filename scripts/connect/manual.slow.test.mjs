import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { parse } from 'yaml';
import { root } from '../lib/paths.mjs';
import { setUp } from './__testUtils__/setUp.mjs';
import { readSaved } from './choices.mjs';
import { readOptions } from './options.mjs';

const read = file => readFileSync(join(root, file), 'utf8');
const leaves = node =>
  typeof node === 'string' ? [node] : Object.values(node).flatMap(leaves);
const PAGES = [
  'README.md',
  ...leaves(parse(read('mkdocs.yml')).nav).map(it => `docs/${it}`),
];

/** What a reader puts in for each placeholder. */
const VALUES = {
  cluster: 'prod',
  context: 'prod',
  bucket: 'backups',
  path: 'backstage',
};

/** A command in a code block or in a sentence, which calls the script `connect`. */
const COMMAND = /(?:\bconnect\.mjs|`connect) (--[^`\n]*)/g;

const commands = PAGES.flatMap(page =>
  [...read(page).replaceAll('\\\n', '').matchAll(COMMAND)].map(([, line]) => ({
    page,
    args: line
      .replace(/<(\w+)>/g, (all, name) => VALUES[name] ?? assert.fail(all))
      .split(/ +/),
  })),
);

test("the manual's commands work in its order, and none drops a feature or a namespace", t => {
  const { repo, cluster, connect } = setUp(t);
  cluster.edit(objects => [
    ...objects,
    ...['consul', 'team-new', 'velero'].map(name => ({
      kind: 'Namespace',
      metadata: { name },
    })),
  ]);
  assert.equal(commands[0].page, 'README.md');
  // The README's command asks for the store.
  commands[0].args.push('--backup-store', '/backups');

  const expected = { features: new Set(), namespaces: new Set() };
  for (const { page, args } of commands) {
    const label = `${page}: connect ${args.join(' ')}`;
    const { status, stdout, stderr } = connect([...args, '--yes']);
    assert.equal(status, 0, `${label}\n${stdout}${stderr}`);
    const [saved] = readSaved(repo.path).clusters;
    for (const [list, all] of Object.entries(expected)) {
      readOptions(args).choices[list]?.forEach(it => all.add(it));
      assert.deepEqual(new Set(saved[list]), all, label);
    }
  }
  assert.deepEqual([...expected.features].sort(), [
    'backups',
    'create',
    'repair',
    'restore-tests',
    'snapshots',
    'velero',
    'volumes',
  ]);
});
