import { act, renderHook } from '@testing-library/react';
import { withApi } from '../__testUtils__/withApi';
import { useAppQuery } from './useAppQuery';

describe('useAppQuery', () => {
  const app = { cluster: 'practice', namespace: 'course', name: 'consul' };
  let answers: Array<(value: string) => void>;

  /** Starts a second request before the first one returns. */
  function requestTwice() {
    answers = [];
    const ask = () =>
      new Promise<string>(resolve => {
        answers.push(resolve);
      });
    const { result, rerender } = renderHook(
      ({ mark }) => useAppQuery(app, mark, ask),
      { initialProps: { mark: 1 }, wrapper: withApi({}) },
    );
    rerender({ mark: 2 });
    return result;
  }

  it('keeps the newest response if an older one arrives later', async () => {
    const result = requestTwice();
    await act(async () => answers[1]('new'));
    expect(result.current.value).toBe('new');
    await act(async () => answers[0]('old'));
    expect(result.current.value).toBe('new');
  });

  it('shows each response, even if requests overlap', async () => {
    const result = requestTwice();
    await act(async () => answers[0]('old'));
    expect(result.current.value).toBe('old');
    await act(async () => answers[1]('new'));
    expect(result.current.value).toBe('new');
  });
});
