import { Clock } from './browser';

/**
 * A controller that aborts with its parent. `release` detaches it from the
 * parent.
 */
export function childController(parent: AbortSignal): {
  controller: AbortController;
  release: () => void;
} {
  const controller = new AbortController();
  const abort = () => controller.abort();
  if (parent.aborted) abort();
  parent.addEventListener('abort', abort);
  return {
    controller,
    release: () => parent.removeEventListener('abort', abort),
  };
}

/**
 * Yields messages until none arrives for `limitMs`. Then calls `onSilent`,
 * which must abort the underlying stream, and returns.
 */
export async function* withIdleTimeout<TMessage>(
  messages: AsyncIterable<TMessage>,
  options: { clock: Clock; limitMs: number; onSilent: () => void },
): AsyncGenerator<TMessage> {
  const iterator = messages[Symbol.asyncIterator]();
  try {
    for (;;) {
      const watch = new AbortController();
      const next = iterator.next();
      const result = await Promise.race([
        next,
        options.clock
          .sleep(options.limitMs, watch.signal)
          .then(() => undefined),
      ]).finally(() => watch.abort());
      if (!result) {
        // The abort rejects the pending read; `onSilent` already reports the
        // timeout.
        next.catch(() => undefined);
        options.onSilent();
        return;
      }
      if (result.done) return;
      yield result.value;
    }
  } finally {
    // Not awaited: it settles only after the aborted read does.
    iterator.return?.().catch(() => undefined);
  }
}
