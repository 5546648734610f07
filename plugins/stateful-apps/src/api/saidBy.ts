/** The backend's message, which a `ResponseError` keeps in its cause, or else the error's message. */
export function errorMessage(error: Error): string {
  const { cause } = error as { cause?: unknown };
  return cause instanceof Error ? cause.message : error.message;
}
