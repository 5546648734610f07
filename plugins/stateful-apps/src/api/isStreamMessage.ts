/** Checks the fields that all stream messages have. Readers ignore unknown message types. */
export function isStreamMessage(
  value: unknown,
): value is { type: string; revision: number } {
  if (typeof value !== 'object' || value === null) return false;
  const { type, revision } = value as Record<string, unknown>;
  return typeof type === 'string' && typeof revision === 'number';
}
