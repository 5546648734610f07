import { act, renderHook } from '@testing-library/react';
import { NOW } from '../../__testUtils__/now';
import { withApi } from '../../__testUtils__/withApi';
import { useEntityApps } from './useEntityApps';

const ENTITY = { apiVersion: 'v1', kind: 'Component', metadata: { name: 'a' } };

beforeEach(() => jest.useFakeTimers());
afterEach(() => jest.useRealTimers());

it.each([
  ['no app', { items: [] }, 6],
  ['one app', { items: [{}] }, 3],
  ['one app, and another missing', { items: [{}], problems: ['Missing.'] }, 6],
  ['several apps', { items: [{}, {}] }, 20],
])('polls an entity with %s at its own rate', async (_, list, perMinute) => {
  const listApps = jest.fn().mockResolvedValue({ ...list, asOf: NOW });
  renderHook(() => useEntityApps(ENTITY), { wrapper: withApi({ listApps }) });
  await act(() => jest.advanceTimersByTimeAsync(500));
  listApps.mockClear();
  await act(() => jest.advanceTimersByTimeAsync(60_000));
  expect(listApps).toHaveBeenCalledTimes(perMinute);
});
