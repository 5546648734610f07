import { act, renderHook } from '@testing-library/react';
import { consulView } from '../__testUtils__/appView';
import { withApi } from '../__testUtils__/withApi';
import { useBackups } from '../hooks/useBackups';
import { usePolled } from './nodes/usePolled';
import { useRepairPlan } from './operations/usePlan';
import { useRepairs } from './operations/useRepairs';

const view = consulView(3);
const UPDATE = { repair: 'update' };

beforeEach(() => jest.useFakeTimers());
afterEach(() => {
  jest.useRealTimers();
  jest.restoreAllMocks();
});

async function pass(seconds: number) {
  for (let second = 0; second < seconds; second += 1)
    await act(async () => jest.advanceTimersByTime(1_000));
}

async function setVisibility(state: DocumentVisibilityState) {
  jest.spyOn(document, 'visibilityState', 'get').mockReturnValue(state);
  await act(async () => {
    document.dispatchEvent(new Event('visibilitychange'));
  });
}

it.each([
  ['a plan', () => useRepairPlan(view, UPDATE)],
  ['the repairs', () => useRepairs(view)],
  ['the backups', () => useBackups(view)],
  ['the nodes', load => usePolled(load, [])],
])(
  'polls %s only in a visible tab, and at once when it returns',
  async (_, hook) => {
    // The plan's wait ends while the tab is hidden.
    const wait = { until: new Date(Date.now() + 60_000).toISOString() };
    const running = [{ state: 'running' }];
    const load = jest.fn(async () => ({
      wait,
      repairs: running,
      runs: running,
    }));
    const wrapper = withApi({
      getRepairPlan: load,
      getRepairs: load,
      backups: { list: load },
    });
    renderHook(() => hook(load), { wrapper });
    await pass(20);
    expect(load.mock.calls.length).toBeGreaterThan(1);

    load.mockClear();
    await setVisibility('hidden');
    await pass(90);
    expect(load).not.toHaveBeenCalled();
    await setVisibility('visible');
    expect(load).toHaveBeenCalledTimes(1);
  },
);
