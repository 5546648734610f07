import { loadFixture } from '@stateful-apps/backstage-plugin-common/testUtils';
import { readFileSync } from 'fs';
import { resolve } from 'path';
import { parse } from 'yaml';
import { ActionHarness } from '../__testUtils__/ActionHarness';
import { fixtureView } from '../__testUtils__/fixtureView';

const { spec } = parse(
  readFileSync(
    resolve(
      __dirname,
      '../../../../templates/repair-consul-cluster/template.yaml',
    ),
    'utf8',
  ),
);

const FILLED_IN = new Map([
  ['parameters.app.cluster', 'practice'],
  ['parameters.app.namespace', 'course'],
  ['parameters.app.name', 'consul'],
]);

function renderTemplateValues(value: string): string {
  return value.replace(/\$\{\{ (\S+) \}\}/g, (_, path) => {
    const filled = FILLED_IN.get(path);
    if (!filled) throw new Error(`The form does not ask for ${path}.`);
    return filled;
  });
}

describe('the template Repair a Consul cluster', () => {
  it('passes valid input to its actions, and shows their output', async () => {
    const rig = new ActionHarness();
    rig.apps.views = [fixtureView('consul-healthy')];
    rig.apps.repairs.inputs = [loadFixture('consul-healthy')];
    rig.apps.members = { pod: 'consul-0', text: 'Node  Address\n' };
    const given = new Set<string>();
    for (const { id, action, input } of spec.steps) {
      const values = Object.entries<string>(input).map(([name, value]) => [
        name,
        renderTemplateValues(value),
      ]);
      await rig.run(action, Object.fromEntries(values));
      for (const name of Object.keys(rig.outputs)) {
        given.add(`steps.${id}.output.${name}`);
      }
    }
    const shown = JSON.stringify(spec.output).matchAll(/steps[\w.]+/g);
    for (const [path] of shown) expect(given).toContain(path);
  });
});
