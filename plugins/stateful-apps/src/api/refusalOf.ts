import { errorMessage } from './saidBy';

/** The backend's message if it refused a stream because the user has too many open. */
export function streamLimitMessage(error: Error): string | undefined {
  const { statusCode } = error as { statusCode?: unknown };
  return statusCode === 429 ? errorMessage(error) : undefined;
}
