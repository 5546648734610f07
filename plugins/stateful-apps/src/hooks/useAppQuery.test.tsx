import { act, renderHook } from '@testing-library/react';
import { withApi } from '../__testUtils__/withApi';
import { useAppQuery } from './useAppQuery';

describe('useAppQuery', () => {
  const app = { cluster: 'practice', namespace: 'course', name: 'consul' };
  let answers: Array<(value: string) => void>;

  /** Asks once, and once more before there is an answer. */
  function askTwice() {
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

  it('keeps the newest answer, however late an older one comes', async () => {
    const result = askTwice();
    await act(async () => answers[1]('new'));
    expect(result.current.value).toBe('new');
    await act(async () => answers[0]('old'));
    expect(result.current.value).toBe('new');
  });

  it('has each answer when it comes, though they take longer than it is until the next question', async () => {
    const result = askTwice();
    await act(async () => answers[0]('old'));
    expect(result.current.value).toBe('old');
    await act(async () => answers[1]('new'));
    expect(result.current.value).toBe('new');
  });
});
