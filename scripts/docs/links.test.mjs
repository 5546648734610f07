import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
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

const slugOf = heading =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\d_ -]/gu, '')
    .replaceAll(' ', '-');

/** Heading anchors as GitHub generates them. A repeated heading gets a suffix. */
function anchorsOf(page) {
  const seen = new Map();
  const headings = withoutCodeBlocks(read(page)).matchAll(/^#+ (.*)$/gm);
  return [...headings].map(([, heading]) => {
    const slug = slugOf(heading);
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

// The lookbehind skips URLs such as https://kubernetes.io/docs/tasks.
const PATH =
  /(?<![\w-]\/|[\w-])(?:dist-packages\/)?(docs\/[\w/-]+\.(?:md|yaml|png|sh))(?:#([\w-]+))?/g;
const sources = files.filter(it => /\.(tsx?|m?js|ya?ml|md|sh)$/.test(it));
const named = sources.flatMap(page =>
  [...read(page).matchAll(PATH)].map(([link, path, anchor]) => ({
    page,
    link,
    path,
    anchor,
  })),
);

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
  assert.ok(named.some(({ link }) => link.startsWith('dist-packages/')));
  assert.deepEqual(
    named.filter(({ path, anchor }) => !resolves(path, anchor)).map(describe),
    [],
  );
});

test('a message names a section by its anchor, which a test can check', () => {
  const QUOTED = /"[^"\n]+" in (?:dist-packages\/)?docs\/[\w/-]+\.md/g;
  const quoted = sources
    .filter(it => !/\.md$|\.test\./.test(it))
    .flatMap(
      page =>
        read(page)
          .match(QUOTED)
          ?.map(link => ({ page, link })) ?? [],
    );
  assert.deepEqual(quoted.map(describe), []);
});

test('every Prometheus alert links to Backstage, and to a section of the manual', () => {
  const [{ rules }] = parse(read('docs/prometheus/alerts.yaml')).groups;
  for (const { alert, annotations } of rules) {
    const { summary, dashboard_url: page, runbook_url: runbook } = annotations;
    const isOfApp = summary.includes('k8s_statefulset_name');
    assert.match(
      page,
      isOfApp
        ? /\/stateful-apps\/.*cluster_name.*\/.*namespace_name.*\/.*statefulset_name/
        : /\/stateful-apps\/setup$/,
    );
    const [path, anchor] = runbook.split('/dist-packages/')[1].split('#');
    assert.ok(anchor && resolves(path, anchor), alert);
  }
});

test('the drawer ships every page that a message of the plugins names', () => {
  const drawer = join(root, 'plugins/stateful-apps/src/features/manual');
  const missing = named.filter(
    ({ page, link, path }) =>
      /^plugins\/[\w-]+\/src\/(?!.*\.test\.)/.test(page) &&
      /^dist-packages\/.*\.md/.test(link) &&
      !existsSync(join(drawer, posix.relative('docs', path))),
  );
  assert.deepEqual(missing.map(describe), []);
});

test('every page and anchor that the last release prints still exists', () => {
  const fixture = 'scripts/released/manual.txt';
  if (process.env.RECORD_RELEASE) {
    const printed = named
      .filter(({ page }) =>
        /^(plugins|scripts|templates)\/(?!.*(\.md$|\.test\.|__))/.test(page),
      )
      .map(({ link }) => link.replace('dist-packages/', ''));
    writeFileSync(
      join(root, fixture),
      `${[...new Set(printed)].sort().join('\n')}\n`,
    );
  }
  const printed = read(fixture).trim().split('\n');
  assert.ok(printed.length > 0);
  assert.deepEqual(
    printed.filter(link => !resolves(...link.split('#'))),
    [],
  );
});

test('the navigation and the index of decisions list exactly the pages of the manual', () => {
  const decisions = relativeLinks('docs/adr/index.md')
    .map(({ path }) => path)
    .filter(path => path.startsWith('docs/adr/0'));
  const leaves = node =>
    typeof node === 'string' ? [node] : Object.values(node).flatMap(leaves);
  assert.deepEqual(
    leaves(parse(read('mkdocs.yml')).nav)
      .map(page => `docs/${page}`)
      .concat([...new Set(decisions)])
      .sort(),
    pages.filter(page => page.startsWith('docs/')).sort(),
  );
});

test('every source path in the guides for contributors exists', () => {
  const pages = files.filter(it =>
    /^(contributing\/|docs\/design\/architecture)/.test(it),
  );
  const paths = pages.flatMap(page =>
    [
      ...read(page).matchAll(
        /`(\w[\w./-]*\.(?:tsx?|mjs)|[a-z]+(?:\/[a-z]\w*)+)`/gi,
      ),
    ].map(([, path]) => path),
  );
  const missing = paths.filter(
    path => !files.some(file => `/${file}/`.includes(`/${path}/`)),
  );
  assert.ok(paths.length > 100);
  assert.deepEqual(missing, []);
});
