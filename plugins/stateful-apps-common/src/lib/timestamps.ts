/** A command in backticks, or an ISO timestamp in prose. In an annotation or a URL, one follows `=`, `@` or a quote. */
const PARTS =
  /`[^`\n]+`|(?<![\w=@"'/])(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z)/g;

/** Replaces the timestamps of a sentence. Those in commands stay, so that the commands still work. */
export function replaceTimestamps(
  sentence: string,
  format: (instant: string) => string,
): string {
  return sentence.replace(PARTS, (part, instant?: string) =>
    instant && !Number.isNaN(Date.parse(instant)) ? format(instant) : part,
  );
}

/** A sentence for a reader whose zone is unknown, with times such as `Jan 9, 2027, 18:27 UTC`. */
export function withUtcTimes(sentence: string): string {
  return replaceTimestamps(sentence, instant => {
    const date = new Date(instant);
    const day = date.toLocaleDateString('en-US', {
      dateStyle: 'medium',
      timeZone: 'UTC',
    });
    return `${day}, ${date.toISOString().slice(11, 16)} UTC`;
  });
}
