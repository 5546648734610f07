import { createMockDirectory } from '@backstage/backend-test-utils';
import { parse } from 'yaml';
import { createHealthyHarness } from '../__testUtils__/createHealthyHarness';
import {
  backupExamples,
  rehearseExamples,
  restoreExamples,
  restoreTestExamples,
} from './backups/examples';
import { consulHealthExamples } from './consulHealth';
import { createConsulExamples } from './createConsul';
import { createNginxExamples } from './createNginx';
import { deleteAppExamples } from './deleteApp';
import { rejoinExamples } from './rejoin';
import { removePeerExamples } from './removePeer';
import { repairConsulExamples } from './repairConsul';
import { restartPodExamples } from './restartPod';
import { waitReadyExamples } from './waitReady';

describe('the examples of the actions', () => {
  const workspace = createMockDirectory();

  it.each(
    [
      ...createNginxExamples,
      ...createConsulExamples,
      ...waitReadyExamples,
      ...consulHealthExamples,
      ...deleteAppExamples,
      ...repairConsulExamples,
      ...rejoinExamples,
      ...removePeerExamples,
      ...restartPodExamples,
      ...backupExamples,
      ...restoreExamples,
      ...rehearseExamples,
      ...restoreTestExamples,
    ].map(({ description, example }) => [description, example]),
  )('%s', async (_, example) => {
    const rig = createHealthyHarness('web');
    const { steps } = parse(example);
    expect(steps).toHaveLength(1);
    for (const { action, input } of steps) {
      await rig.run(action, input, { workspacePath: workspace.path });
      expect(rig.outputs.appId).toBe(
        [input.cluster, input.namespace, input.name].join('/'),
      );
    }
  });
});
