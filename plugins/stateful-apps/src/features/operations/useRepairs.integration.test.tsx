import { RepairRun, RepairsView } from '@stateful-apps/backstage-plugin-common';
import { planRepair } from '@stateful-apps/engine/operations';
import { approvedRun, quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { act, renderHook } from '@testing-library/react';
import { consulView } from '../../__testUtils__/appView';
import { withApi } from '../../__testUtils__/withApi';
import { useRepairs } from './useRepairs';

describe('useRepairs', () => {
  beforeEach(() => {
    jest.useFakeTimers();
  });

  afterEach(() => {
    jest.useRealTimers();
  });

  it('notices the end of a repair that another backend replica runs', async () => {
    const run = approvedRun(planRepair(quorumLostInputs())!);
    let state: RepairRun['state'] = 'running';
    const getRepairs = jest.fn(async (): Promise<RepairsView> => ({
      repairs: [{ ...run, state }],
    }));
    // The queried backend replica never advances the timeline counter.
    const view = consulView(3);
    const wrapper = withApi({ getRepairs });
    const { result } = renderHook(() => useRepairs(view), { wrapper });
    const stateAfter = async (seconds: number) => {
      await act(async () => jest.advanceTimersByTime(1_000 * seconds));
      return result.current.value?.repairs[0].state;
    };
    expect(await stateAfter(0)).toBe('running');
    expect(await stateAfter(10)).toBe('running');
    state = 'done';
    expect(await stateAfter(10)).toBe('done');
    expect(await stateAfter(60)).toBe('done');
    expect(getRepairs).toHaveBeenCalledTimes(3);
  });
});
