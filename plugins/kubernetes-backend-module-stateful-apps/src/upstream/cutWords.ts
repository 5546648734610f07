const MAX_LENGTH = 500;

/** Words for a person, without control characters and not without end; undefined where there are none. */
export function truncateMessage(words: string): string | undefined {
  const clean = words.replace(/[\p{Cc}\p{Cf}\s]+/gu, ' ').trim();
  if (!clean) return undefined;
  return clean.length > MAX_LENGTH ? `${clean.slice(0, MAX_LENGTH)}…` : clean;
}
