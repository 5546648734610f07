import { act, renderHook } from '@testing-library/react';
import { useNow } from './useNow';

beforeEach(() => jest.useFakeTimers());
afterEach(() => jest.useRealTimers());

it('keeps one time throughout a slow render, and catches up at the next tick', async () => {
  const start = Date.now() + 60_000;
  jest.setSystemTime(start);
  const { result } = renderHook(() => {
    const first = useNow(now => now - start);
    jest.setSystemTime(start + 5_000);
    return [first, useNow(now => now - start)];
  });
  expect(result.current).toEqual([0, 0]);

  await act(() => jest.advanceTimersByTimeAsync(1_000));
  expect(result.current).toEqual([6_000, 6_000]);
});
