import { lossOfRun, RepairRun } from '../../common';
import { describeBackups } from '../../status/checks/consul/describeBackups';
import { createContext } from '../../status/createContext';
import { planRepair } from '../plan/planRepair';
import { passTime, replacePod } from './modelChecker/__testUtils__/events';
import {
  JUST_NOW,
  LONG_AGO,
  observe,
} from './modelChecker/__testUtils__/observe';
import { lost } from './modelChecker/__testUtils__/situations';
import { World } from './modelChecker/__testUtils__/World';
import { nextMove } from './nextMove';

/** The survivor's pod is deleted after the repair has saved its data. */
function interrupted(storage: World['storage']) {
  const world = lost(storage, 1, 'replaced', 'replaced');
  passTime(world);
  world.lossSeen = 'long';
  const before = observe(world);
  const plan = planRepair(before)!;
  expect(plan.guards.filter(it => it.outcome !== 'pass')).toEqual([]);
  const saved = { startedAt: JUST_NOW, endedAt: JUST_NOW, outcome: 'done' };
  const run = {
    setUid: before.statefulSet.uid,
    request: { repair: 'quorum' },
    plan,
    state: 'running',
    steps: plan.steps.map((_, at) => ({ notes: [], ...(at === 0 && saved) })),
    approvedAt: JUST_NOW,
  } as RepairRun;
  replacePod(world, 0);
  const inputs = observe(world);
  return { inputs, run: { ...run, ...nextMove(run, inputs) } as RepairRun };
}

it.each(['container', 'emptyDir'] as const)(
  'reports a survivor that lost its data in the %s, and the saved copy',
  storage => {
    const { run } = interrupted(storage);
    expect(run.state).toBe('stopped');
    expect(run.why).toContain(
      'consul-0 lost its data with its pod. The newest',
    );
    expect(lossOfRun(run)).toContain('lost its data during the repair');
  },
);

it('reports no loss if the survivor keeps its PVC', () => {
  const { run } = interrupted('claim');
  expect(run.why).toBe('consul-0 was replaced.');
  expect(lossOfRun(run)).toContain('The repair lost nothing');
});

it("names a repair's copy only if no backup is newer", () => {
  const { inputs } = interrupted('container');
  const describeWith = (savedAt: string, lastAt: string) =>
    describeBackups(
      createContext({
        ...inputs,
        savedAt,
        backups: {
          isScheduled: true,
          oldestAt: LONG_AGO,
          status: { state: 'ok', lastAt },
        },
      }),
    );
  expect(describeWith(JUST_NOW, LONG_AGO)).toMatch(
    /newer than every backup\. Select "Restore the repair’s copy" on the Stateful tab\. Without that button, download/,
  );
  expect(describeWith(LONG_AGO, JUST_NOW)).toBe('');
  expect(describeWith(LONG_AGO, '2999-01-01T00:00:00Z')).toBe('');
  expect(describeWith('never', LONG_AGO)).toBe('');
});
