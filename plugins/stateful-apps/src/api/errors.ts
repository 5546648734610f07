/** The backend's message, which a `ResponseError` keeps in its cause, or else the error's message. */
export function errorMessage(error: Error): string {
  const { cause } = error as { cause?: unknown };
  return cause instanceof Error ? cause.message : error.message;
}

/** The backend's message if it refused a stream because the user has too many open. */
export function streamLimitMessage(error: Error): string | undefined {
  const { statusCode } = error as { statusCode?: unknown };
  return statusCode === 429 ? errorMessage(error) : undefined;
}

/** The backend's message if the user lacks a permission, which a retry does not change. */
export function refusalMessage(error: Error | undefined): string | undefined {
  const { statusCode } = (error ?? {}) as { statusCode?: unknown };
  return error && statusCode === 403 ? errorMessage(error) : undefined;
}

/** The ID of the running repair, if that is why the backend refused a new one. */
export function conflictingRepairId(error: Error): string | undefined {
  const { cause } = error as { cause?: { repair?: { id?: unknown } } };
  const id = cause?.repair?.id;
  return typeof id === 'string' ? id : undefined;
}

/** Whether a request may have taken effect although it failed: the connection broke, or a proxy answered for the backend. */
export function isUnanswered(error: Error): boolean {
  const { statusCode } = error as { statusCode?: number };
  return statusCode === undefined
    ? error.name === 'TypeError'
    : statusCode === 408 || statusCode >= 500;
}
