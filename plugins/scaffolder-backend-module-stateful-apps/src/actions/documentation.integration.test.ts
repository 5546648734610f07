import { createMockDirectory } from '@backstage/backend-test-utils';
import { JsonObject, JsonValue } from '@backstage/types';
import { readFileSync } from 'fs';
import { resolve } from 'path';
import { parse } from 'yaml';
import { createHealthyHarness } from '../__testUtils__/createHealthyHarness';
import { renderTemplateValues } from '../__testUtils__/renderTemplateValues';
import { createActions } from './createActions';

interface Step {
  id: string;
  action: string;
  input: JsonObject;
}

const ROOT = resolve(__dirname, '../../../..');
const README = 'plugins/scaffolder-backend-module-stateful-apps/README.md';

function read(path: string): string {
  return readFileSync(resolve(ROOT, path), 'utf8');
}

/** The steps of each sample of a page that has any. */
function stepsOf(page: string): Step[][] {
  return [...read(page).matchAll(/^```yaml\n([\s\S]*?)^```/gm)]
    .map(([, sample]) => parse(sample))
    .map(sample => (Array.isArray(sample) ? sample : sample.steps))
    .filter(steps => Array.isArray(steps) && steps[0].action);
}

function at(values: JsonObject, path: string): JsonValue | undefined {
  return path
    .split('.')
    .reduce<any>((value, key) => (value as JsonObject)[key], values);
}

describe('template steps in the documentation', () => {
  const workspace = createMockDirectory();

  beforeEach(() => workspace.clear());

  /** Runs this module's steps, and returns their outputs. */
  async function run(steps: Step[], parameters: JsonObject) {
    const outputs: JsonObject = {};
    // Later steps use the backups and the runs of earlier steps.
    const { backups, repairs } = createHealthyHarness('registry').apps;
    for (const { id, action, input } of steps) {
      // Skip Backstage's actions and the backend's read-only actions.
      if (!/^stateful-apps:(?!.*-stateful-app)/.test(action)) continue;
      const rig = createHealthyHarness('registry');
      Object.assign(rig.apps, { backups, repairs });
      const values = { parameters, steps: outputs };
      const filled = renderTemplateValues(input, path =>
        at(values, path),
      ) as JsonObject;
      await rig.run(action, filled, { workspacePath: workspace.path });
      outputs[id] = { output: rig.outputs as JsonObject };
    }
    return outputs;
  }

  it('run as written in actions.md', async () => {
    const samples = stepsOf('docs/actions.md');
    const ours = samples.flat().map(({ action }) => action);
    expect(ours).toEqual(
      expect.arrayContaining([
        'stateful-apps:consul:create',
        'stateful-apps:wait-ready',
      ]),
    );
    // Later samples use the app that the first one created.
    await run(samples.flat(), {});
  });

  it("run as written in the module's README", async () => {
    const { create } = await run(stepsOf(README).flat(), {});
    expect(create).toMatchObject({ output: { appId: expect.any(String) } });
  });
});

it('lists every action in the README', () => {
  const listed = read(README).match(/(?<=^\| `)stateful-apps:[^`]+/gm);
  expect(listed.sort()).toEqual(
    createActions({})
      .map(it => it.id)
      .sort(),
  );
});
