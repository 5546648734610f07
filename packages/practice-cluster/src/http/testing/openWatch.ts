import { TestCluster } from './startTestCluster';

/** A watch whose events a test takes one after the other. */
export async function openWatch(
  cluster: TestCluster,
  path: string,
  accept?: string,
) {
  const leave = new AbortController();
  const response = await fetch(cluster.url + path, {
    headers: {
      Authorization: `Bearer ${cluster.tokens.admin}`,
      ...(accept ? { Accept: accept } : {}),
    },
    signal: leave.signal,
  });
  // `fetch` cancels an unlocked body once its response is garbage collected.
  const lines = readLines(response.body!.pipeThrough(new TextDecoderStream()));
  return {
    status: response.status,
    /** The next event; `undefined` when the watch has ended. */
    async next(): Promise<any> {
      const { value, done } = await lines.next();
      if (done) return undefined;
      try {
        return JSON.parse(value);
      } catch {
        return value;
      }
    },
    leave: () => leave.abort(),
  };
}

async function* readLines(body: ReadableStream<string>) {
  let rest = '';
  for await (const chunk of body as any) {
    rest += chunk;
    const lines = rest.split('\n');
    rest = lines.pop()!;
    yield* lines;
  }
}
