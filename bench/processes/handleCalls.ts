/** A call from the benchmark's main process to a child. */
export interface Call {
  id: number;
  method: string;
  argument?: unknown;
}

export interface Reply {
  id: number;
  result?: unknown;
  error?: string;
}

/** Runs in a child process, and serves the parent's calls over IPC. */
export function handleCalls(
  methods: Record<string, (argument: any) => unknown>,
): void {
  process.on('message', async ({ id, method, argument }: Call) => {
    try {
      process.send?.({ id, result: await methods[method](argument) });
    } catch (error) {
      process.send?.({ id, error: String(error) });
    }
  });
  process.on('disconnect', () => process.exit());
}
