import {
  FleetStreamMessage,
  parseAppId,
} from '@stateful-apps/backstage-plugin-common';
import { summarizeApp } from '@stateful-apps/backstage-plugin-common/internal';
import { act, renderHook } from '@testing-library/react';
import { appList } from '../../__testUtils__/appList';
import { namedApp } from '../../__testUtils__/namedApp';
import { NOW } from '../../__testUtils__/now';
import { withApi } from '../../__testUtils__/withApi';
import { AppListQuery, StreamOptions } from '../../api';
import { useFleet } from './useFleet';

describe('useFleet', () => {
  beforeEach(() => {
    jest.useFakeTimers();
  });

  afterEach(() => {
    jest.useRealTimers();
  });

  it('finds an unlisted app that requires action, however far the backend replica lags', async () => {
    let apps = Array.from({ length: 240 }, (_, index) =>
      namedApp(`app-${index}`),
    );
    const { verdict } = apps[200];
    const lost = {
      ...apps[200],
      verdict: { ...verdict, state: 'needs-person' as const },
    };
    const listApps = jest.fn(async ({ limit }: AppListQuery) => {
      const { items, ...rest } = appList(apps);
      return { ...rest, items: items.slice(0, limit), nextCursor: 'next' };
    });
    async function* streamFleet(
      options?: StreamOptions,
    ): AsyncGenerator<FleetStreamMessage> {
      const changed = [summarizeApp(lost)];
      yield { type: 'changes', revision: 2, asOf: NOW, changed, removed: [] };
      await new Promise(resolve =>
        options?.signal?.addEventListener('abort', resolve),
      );
    }
    const wrapper = withApi({ listApps, streamFleet });
    const { result } = renderHook(() => useFleet({}), { wrapper });
    const namesAfter = async (milliseconds: number) => {
      await act(async () => jest.advanceTimersByTime(milliseconds));
      const { state } = result.current;
      const data = 'data' in state ? state.data : undefined;
      return data?.items.map(({ id }) => parseAppId(id).name);
    };
    expect(await namesAfter(0)).toHaveLength(50);
    // The change arrives right after the list, and is emitted after the
    // throttle interval.
    expect(await namesAfter(100)).toHaveLength(50);
    expect(await namesAfter(1_500)).not.toContain('app-200');
    expect(await namesAfter(5_000)).not.toContain('app-200');
    apps = apps.map(app => (app === apps[200] ? lost : app));
    expect(await namesAfter(5_000)).toContain('app-200');
    expect(await namesAfter(10_000)).toContain('app-200');
    expect(listApps).toHaveBeenCalledTimes(4);
  });
});
