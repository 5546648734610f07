import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import { parse } from 'yaml';
import { findConfigProblems } from './configProblems';

const DOCS = join(__dirname, '../../../../docs');

/** Replaces placeholders as a reader would, and variables as Backstage would. */
function fillIn(yaml: string): string {
  return yaml.replace(/<\w+>|\$\{\w+\}/g, 'example');
}

/** Every YAML sample of the manual that configures the plugin. */
const samples = readdirSync(DOCS, { recursive: true, encoding: 'utf8' })
  .filter(page => page.endsWith('.md'))
  .flatMap(page => {
    const text = readFileSync(join(DOCS, page), 'utf8');
    return [...text.matchAll(/^ *```yaml\n([^]*?)^ *```/gm)]
      .map(([, yaml]) => parse(fillIn(yaml)))
      .filter(config => config.statefulApps)
      .map(config => ({ page, config }));
  });

describe('the config samples of the manual', () => {
  it('include one with every feature', () => {
    const { config } = samples.find(
      it => it.page === 'reference/configuration.md',
    )!;
    expect(Object.keys(config.statefulApps)).toEqual(
      expect.arrayContaining(['clusters', 'create', 'repair', 'backups']),
    );
  });

  it.each(samples)('have no mistakes in $page', ({ config }) => {
    expect(findConfigProblems(config)).toEqual([]);
  });
});

const readPage = page => readFileSync(join(DOCS, page), 'utf8');

it('warns of what a downgrade deletes or changes, before its first step', () => {
  const [warnings] = readPage('upgrade.md')
    .split('## Downgrade the plugins')[1]
    .split('\n1. ');
  expect(warnings).toMatch(
    /Warning:.*delete backups.*"Downgrade" in `CHANGELOG/,
  );
  const changelog = readPage('../CHANGELOG.md');
  expect(changelog).toMatch(/Warning:.*service tokens.*retention\.last/);
  expect(changelog).toMatch(/Warning:.*`-datacenter`/);
});

it("leaves the confirmation of a pause to the plan, which knows the source's name", () => {
  expect(readPage('helm-gitops.md')).not.toContain('source-paused=');
});
