import { saidBy } from './saidBy';

/** The backend's message if it refused a stream because the user has too many open. */
export function refusalOf(error: Error): string | undefined {
  const { statusCode } = error as { statusCode?: unknown };
  return statusCode === 429 ? saidBy(error) : undefined;
}
