const PLAIN = /^[\w@%+=:,./-]+$/;

/** A word as a shell reads it back. @internal */
export function quote(word: string): string {
  return PLAIN.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}

type Word = string | number | undefined;

/**
 * Template tag for commands that users paste. Quotes every inserted value, and
 * inserts a list as separate words. Do not insert a value inside quotes.
 *
 * @public
 */
export function shellCommand(
  parts: TemplateStringsArray,
  ...values: Array<Word | readonly Word[]>
): string {
  const inserted = values.map(value =>
    [value]
      .flat()
      .map(word => quote(String(word ?? '')))
      .join(' '),
  );
  return parts.map((part, index) => part + (inserted[index] ?? '')).join('');
}
