import { createMockDirectory } from '@backstage/backend-test-utils';
import {
  parseConsulInput,
  wholeView,
} from '@stateful-apps/backstage-plugin-common';
import {
  isRemedyFor,
  offerRepairs,
  offerVolumeOperations,
} from '@stateful-apps/backstage-plugin-common/internal';
import { RepairDriver } from '../__testUtils__/RepairDriver';
import { testKey } from '../consulBackups/repository/__testUtils__/keys';

jest.setTimeout(300_000);

const { path: directory } = createMockDirectory();
let stage: RepairDriver;

afterEach(() => stage.stop());

/** The buttons that the page shows beside each recommendation, by its code. */
async function buttons() {
  const view = wholeView((await stage.api('')).body);
  const { body: advice } = await stage.api('/advice');
  const offers = [...offerRepairs(view), ...offerVolumeOperations(view)];
  return Object.fromEntries(
    advice.items.map(({ reason, requests = [] }) => [
      reason,
      [...requests, ...offers.filter(it => isRemedyFor(reason, it))],
    ]),
  );
}

it('each button of a recommendation ends its finding, and adds none with a button', async () => {
  stage = await RepairDriver.start('claim', 'app', {
    backups: {
      keys: [testKey(1)],
      store: { type: 'local', directory, copyLocation: 'remote' },
      schedule: 'off',
    },
    create: parseConsulInput({
      ...{ cluster: 'practice', namespace: 'course', name: 'app' },
      ...{ tls: false, acls: false, readinessProbe: false },
      antiAffinity: { type: 'preferred' },
      persistence: { type: 'emptyDir' },
    }),
  });
  const withButton = async () =>
    Object.entries(await buttons()).filter(([, it]) => it.length > 0);
  const found = await withButton();
  expect(found.map(([reason]) => reason)).toEqual([
    'NoPersistence',
    'ReadyBeforeVoting',
    'NoBackup',
  ]);
  for (const [reason, [request]] of found) {
    const { state } = await stage.ended(await stage.repair(request));
    await stage.pass(10_000);
    expect([reason, state, reason in (await buttons())]).toEqual([
      reason,
      'done',
      false,
    ]);
  }
  expect(await withButton()).toEqual([]);
});
