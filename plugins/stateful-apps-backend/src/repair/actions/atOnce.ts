import { runAllSettled } from './settle';

/** Does a task for all at once. None is left behind when one fails; its error is thrown then. */
export async function runAll<T>(
  all: readonly T[],
  task: (one: T) => Promise<unknown>,
): Promise<void> {
  const [failure] = (await runAllSettled(all, task)).values();
  if (failure) throw failure;
}
