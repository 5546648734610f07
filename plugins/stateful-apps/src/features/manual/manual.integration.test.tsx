import { renderInTestApp } from '@backstage/test-utils';
import { FAILURE_MODES } from '@stateful-apps/backstage-plugin-common';
import { screen } from '@testing-library/react';
// The test reads the page that ships with the plugin.
// eslint-disable-next-line no-restricted-imports
import { readFileSync } from 'node:fs';
import { GuideLinks } from './GuideLinks';
import { manualSection, resolveLinks } from './markdown';
import { findPage, PAGE_NAMES } from './pageNames';

const ROOT = `${__dirname}/../../../../..`;
const read = path => readFileSync(path, 'utf8');

describe('the shipped manual', () => {
  it('has a section for each reason code', () => {
    const page = read(`${__dirname}/failure-modes.md`);
    const reasons = Object.keys(FAILURE_MODES);
    const headings = reasons.map(
      reason => manualSection(page, reason.toLowerCase()).split('\n')[0],
    );
    expect(headings).toEqual(reasons.map(reason => `### ${reason}`));
  });

  it.each(PAGE_NAMES)('has the manual’s page %s', name => {
    expect(read(`${__dirname}/${name}.md`)).toBe(
      read(`${ROOT}/docs/${name}.md`),
    );
  });

  it.each([
    'advice',
    'change',
    'charts',
    'forecast',
    'operations-reference',
    'repair-reference',
  ])('still opens the page %s, which stored messages name', name => {
    const place = findPage(name);
    expect(place).toBeDefined();
    const page = read(`${__dirname}/${place.page}.md`);
    // An anchor that the page lacks gives the whole page.
    expect(
      manualSection(page, '', place.anchor) === manualSection(page, ''),
    ).toBe(!place.anchor);
  });

  it('finds a merged page by its old name, and opens the closest section', () => {
    const moved = { old: { page: 'repair', anchor: 'b' } };
    expect(findPage('old', moved)).toEqual(moved.old);
    expect(findPage('constructor', moved)).toBeUndefined();
    const page = '# Top\n## A\n## B';
    expect(manualSection(page, 'a', 'b')).toBe('### A');
    expect(manualSection(page, 'gone', 'b')).toBe('### B');
  });

  it('resolves links from and to a folder', () => {
    const linkTo = page => `?manual=${page}`;
    const text =
      '[a](#x) [b](../repair.md#y) [c](./api.md) [d](../rbac/read.yaml)';
    expect(resolveLinks(text, 'reference/plans', linkTo)).toBe(
      '[a](?manual=reference/plans#x) [b](?manual=repair#y) [c](?manual=reference/api) d (`docs/rbac/read.yaml`)',
    );
    expect(resolveLinks('[a](reference/api.md#x)', 'repair', linkTo)).toBe(
      '[a](?manual=reference/api#x)',
    );
  });

  it('ends a section at the next heading of its level, not at a shell comment', () => {
    const page = '# Top\n## A, b\n```sh\n# comment\n```\n### C\n## D';
    expect(manualSection(page, 'a-b')).toBe(
      '### A, b\n```sh\n# comment\n```\n#### C',
    );
    expect(manualSection(page, 'missing')).toMatch(/^### Top\n[^]*#### D$/);
  });

  it('has no dead links', () => {
    const text =
      '[a](#x) [b](repair.md#y) [c](rbac.md) [d](rbac/read.yaml) [e](https://example.com/e.md)![f](images/f.png)';
    const linkTo = page => (page === 'rbac' ? undefined : `?manual=${page}`);
    expect(resolveLinks(text, 'self', linkTo)).toBe(
      '[a](?manual=self#x) [b](?manual=repair#y) c (`docs/rbac.md`) d (`docs/rbac/read.yaml`) [e](https://example.com/e.md)',
    );
  });
});

describe('GuideLinks', () => {
  it('links Consul’s guides and no other URL', async () => {
    const url = 'https://developer.hashicorp.com/consul/commands/snapshot';
    await renderInTestApp(
      <GuideLinks
        text={`Follow Consul’s guide for a lost quorum, see ${url}. Not https://example.com/consul/.`}
      />,
    );
    expect(
      screen.getAllByRole('link').map(link => link.getAttribute('href')),
    ).toEqual([expect.stringMatching(/\/recovery-outage$/), url]);
  });
});
