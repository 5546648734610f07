import { createMockDirectory } from '@backstage/backend-test-utils';
import { createFetchTemplateAction } from '@backstage/plugin-scaffolder-backend';
import { createMockActionContext } from '@backstage/plugin-scaffolder-node-test-utils';
import { readFileSync } from 'fs';
import { resolve } from 'path';
import { pathToFileURL } from 'url';
import { parse } from 'yaml';
import { ActionHarness } from '../__testUtils__/ActionHarness';
import { createHealthyHarness } from '../__testUtils__/createHealthyHarness';
import { fixtureView } from '../__testUtils__/fixtureView';

const input = { cluster: 'practice', namespace: 'course', name: 'consul' };

function templatePath(name: string): string {
  return resolve(__dirname, '../../../../templates', name, 'template.yaml');
}

describe('outside text in the output of templates', () => {
  const workspace = createMockDirectory();

  beforeEach(() => workspace.clear());

  it.each(['repair-consul-cluster', 'restore-consul-cluster'])(
    'is escaped in the status that %s shows',
    async name => {
      const rig = new ActionHarness();
      const view = fixtureView('consul-healthy');
      const verdict = {
        ...view.verdict,
        state: 'unknown',
        sentence: 'Member [a](b) failed.',
      };
      rig.apps.views = [{ ...view, verdict }];
      await rig.run('stateful-apps:consul:health', input);
      const template = readFileSync(templatePath(name), 'utf8');
      const shown = [...template.matchAll(/steps\.health\.output\.(\w+)/g)];
      expect(shown).toHaveLength(2);
      for (const [, output] of shown)
        expect(rig.outputs[output]).toContain('Member \\[a\\](b) failed.');
      expect(rig.outputs.sentence).toBe(verdict.sentence);
    },
  );

  it.each([
    ['consul:health', 'getApp'],
    ['delete', 'deleteApp'],
  ])('is escaped once in an error of %s', async (action, method) => {
    const rig = createHealthyHarness('consul');
    rig.apps[method] = () => Promise.reject(new Error('See [a](b).'));
    await expect(rig.run(`stateful-apps:${action}`, input)).rejects.toThrow(
      'See \\[a\\](b).',
    );
  });

  it('cannot close the code block around the members', async () => {
    const rig = createHealthyHarness('consul');
    rig.apps.members = { pod: 'consul-0', text: 'Node\n```\n[a](b)' };
    await rig.run('stateful-apps:wait-ready', input);
    expect(rig.outputs.members).toBe('Node\n` ` `\n[a](b)');
  });

  it.each(['consul-cluster', 'nginx-with-identities'])(
    'stays a string in the catalog-info.yaml of %s',
    async name => {
      const values = {
        name: '123',
        namespace: 'true',
        cluster: 'a: b #c',
        owner: 'team\n  system: other',
      };
      await createFetchTemplateAction({} as never).handler(
        createMockActionContext({
          input: { url: './skeleton', values },
          workspacePath: workspace.path,
          templateInfo: {
            entityRef: 'template:default/test',
            baseUrl: pathToFileURL(templatePath(name)).href,
          },
        }),
      );
      const { metadata, spec } = parse(
        readFileSync(workspace.resolve('catalog-info.yaml'), 'utf8'),
      );
      expect(spec.owner).toBe(values.owner);
      expect(metadata.name).toBe('123');
      expect(metadata.annotations).toEqual({
        'stateful-apps.io/statefulset': 'a: b #c/true/123',
        'backstage.io/kubernetes-cluster': 'a: b #c',
        'backstage.io/kubernetes-namespace': 'true',
        'backstage.io/kubernetes-label-selector': 'app=123',
      });
    },
  );
});
