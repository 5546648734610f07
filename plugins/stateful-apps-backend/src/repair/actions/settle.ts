/** Does a task for all at once, and waits for each, also where one fails. */
export async function runAllSettled<T>(
  all: readonly T[],
  task: (one: T) => Promise<unknown>,
): Promise<Map<T, Error>> {
  const results = await Promise.allSettled(all.map(task));
  return new Map(
    results.flatMap((result, index) =>
      result.status === 'rejected' ? [[all[index], result.reason]] : [],
    ),
  );
}
