import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { test } from 'node:test';
import { parse } from 'yaml';
import { root } from '../lib/paths.mjs';

const GENERATED =
  /^(node_modules|dist.*|coverage|test-results|e2e-test-report|\.(?!changeset$).*)$/;

/** The project's files. Symlinks are skipped: a page's links are relative to its original. */
function filesIn(folder) {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap(
    entry => {
      const path = posix.join(folder, entry.name);
      if (entry.isFile()) return [path];
      const isSource = entry.isDirectory() && !GENERATED.test(entry.name);
      return isSource ? filesIn(path) : [];
    },
  );
}

const files = filesIn('.');
const read = file => readFileSync(join(root, file), 'utf8');
const withoutCodeBlocks = text => text.replace(/^ *```[^]*?^ *```/gm, '');

/** Heading anchors as GitHub generates them. A repeated heading gets a suffix. */
function anchorsOf(page) {
  const seen = new Map();
  const headings = withoutCodeBlocks(read(page)).matchAll(/^#+ (.*)$/gm);
  return [...headings].map(([, heading]) => {
    const slug = heading
      .toLowerCase()
      .replace(/[^\p{L}\d_ -]/gu, '')
      .replaceAll(' ', '-');
    const count = seen.get(slug) ?? 0;
    seen.set(slug, count + 1);
    return count === 0 ? slug : `${slug}-${count}`;
  });
}

function resolves(path, anchor) {
  if (!existsSync(join(root, path))) return false;
  return !anchor || !path.endsWith('.md') || anchorsOf(path).includes(anchor);
}

function relativeLinks(page) {
  const text = withoutCodeBlocks(read(page)).replace(/`[^`\n]*`/g, '');
  return [...text.matchAll(/\]\(([^)\s]+)\)/g)]
    .map(([, link]) => link)
    .filter(link => !/^[a-z]+:/.test(link))
    .map(link => {
      const [target, anchor] = link.split('#');
      const path = target ? posix.join(dirname(page), target) : page;
      return { page, link, path, anchor };
    });
}

const pages = files.filter(it => it.endsWith('.md') && !/\.api\.md$/.test(it));
const links = pages.flatMap(relativeLinks);
const describe = ({ page, link }) => `${page}: ${link}`;

test('every relative link and anchor in a Markdown file resolves', () => {
  assert.ok(links.some(({ page, anchor }) => page === 'README.md' && anchor));
  assert.deepEqual(
    links.filter(({ path, anchor }) => !resolves(path, anchor)).map(describe),
    [],
  );
});

test('the manual links to no file outside docs/, which TechDocs would lack', () => {
  const outside = links.filter(
    ({ page, path }) => page.startsWith('docs/') && !path.startsWith('docs/'),
  );
  assert.deepEqual(outside.map(describe), []);
});

test('every docs/ path that a file names exists', () => {
  // The lookbehind skips URLs such as https://kubernetes.io/docs/tasks.
  const PATH =
    /(?<![\w-]\/|[\w-])(docs\/[\w/-]+\.(?:md|yaml|png))(?:#([\w-]+))?/g;
  const named = files
    .filter(file => /\.(tsx?|m?js|ya?ml|md|sh)$/.test(file))
    .flatMap(page =>
      [...read(page).matchAll(PATH)].map(([link, path, anchor]) => ({
        page,
        link,
        path,
        anchor,
      })),
    );
  assert.ok(named.some(({ page }) => page.endsWith('.ts')));
  assert.deepEqual(
    named.filter(({ path, anchor }) => !resolves(path, anchor)).map(describe),
    [],
  );
});

test('the navigation lists exactly the pages of the manual', () => {
  const leaves = node =>
    typeof node === 'string' ? [node] : Object.values(node).flatMap(leaves);
  assert.deepEqual(
    leaves(parse(read('mkdocs.yml')).nav)
      .map(page => `docs/${page}`)
      .sort(),
    pages.filter(page => page.startsWith('docs/')).sort(),
  );
});
