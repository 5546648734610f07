import { AppView } from '@stateful-apps/backstage-plugin-common';
import { wrapInTestApp } from '@backstage/test-utils';
import { act, render } from '@testing-library/react';
import { useState } from 'react';
import { consulView } from '../../__testUtils__/appView';
import { withApi } from '../../__testUtils__/withApi';
import { HistoryLanes } from './HistoryLanes';

beforeEach(() => jest.useFakeTimers());
afterEach(() => jest.useRealTimers());

it("polls the overview's lanes once a minute while the app is healthy, and reloads them on a change", async () => {
  const getTrends = jest.fn(() => Promise.reject(new Error('Unavailable.')));
  const Api = withApi({ getTrends });
  let setView: (view: AppView) => void;
  const healthy = consulView(3);
  function Lanes() {
    const [view, set] = useState(healthy);
    setView = set;
    return <HistoryLanes view={view} compact />;
  }
  const loadsWithin = async (seconds: number, change = () => {}) => {
    getTrends.mockClear();
    await act(async () => change());
    for (let second = 0; second < seconds; second += 5)
      await act(async () => jest.advanceTimersByTime(5_000));
    return getTrends.mock.calls.length;
  };
  await act(async () =>
    render(
      wrapInTestApp(
        <Api>
          <Lanes />
        </Api>,
      ),
    ),
  );
  expect(await loadsWithin(120)).toBe(2);

  const verdict = { ...healthy.verdict, state: 'needs-person' as const };
  const fail = () => setView({ ...healthy, verdict });
  expect(await loadsWithin(0, fail)).toBe(1);
  expect(await loadsWithin(60)).toBe(4);
});
