import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { FIXTURE_NAMES, loadFixture } from '../__fixtures__';
import { withSnapshots } from '../operations/__testUtils__/withSnapshots';
import { createContext } from '../status/createContext';
import { protectionOf } from './protectionOf';

const PATH = join(__dirname, '../__fixtures__/protection.json');

function scheduled(inputs, state: string) {
  const status = { state, lastAt: inputs.now };
  withSnapshots(inputs).snapshots!.items.forEach((it, at) =>
    Object.assign(it, { auto: { claimUid: inputs.claims[at].uid } }),
  );
  return inputs.statefulSet.app.kind === 'consul'
    ? { ...inputs, backups: { isScheduled: true, status, location: 'remote' } }
    : { ...inputs, snapshotSchedule: { state: 'active', status } };
}

it('gives the golden answers for every fixture, without and with a schedule', () => {
  const answers = {};
  for (const name of FIXTURE_NAMES)
    for (const state of ['off', 'ok', 'failed']) {
      const inputs = loadFixture(name);
      const {
        newestAt: _newestAt,
        volumes: _volumes,
        ...answer
      } = protectionOf(
        createContext(state === 'off' ? inputs : scheduled(inputs, state)),
      );
      // Most fixtures share their answers.
      (answers[JSON.stringify(answer)] ??= []).push(`${name} ${state}`);
    }
  const found = Object.entries<string[]>(answers).map(([answer, apps]) => ({
    ...JSON.parse(answer),
    apps: apps.join(', '),
  }));
  if (process.env.UPDATE_GOLDEN === '1')
    writeFileSync(PATH, `${JSON.stringify(found, null, 2)}\n`);
  expect(found).toEqual(JSON.parse(readFileSync(PATH, 'utf8')));
});
