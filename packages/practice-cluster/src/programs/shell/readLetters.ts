/**
 * The one-letter options before and between a command's operands; those in
 * `valued` have a value, in the same word or the next one.
 */
export function readLetters(
  words: readonly string[],
  valued = '',
): { letters: Map<string, string>; operands: string[] } {
  const letters = new Map<string, string>();
  const operands: string[] = [];
  const rest = [...words];
  while (rest.length > 0) {
    const word = rest.shift()!;
    if (word === '--') {
      operands.push(...rest);
      break;
    }
    if (!/^-./.test(word)) {
      operands.push(word);
      continue;
    }
    for (let at = 1; at < word.length; at += 1) {
      const letter = word[at];
      if (valued.includes(letter)) {
        letters.set(letter, word.slice(at + 1) || (rest.shift() ?? ''));
        break;
      }
      letters.set(letter, '');
    }
  }
  return { letters, operands };
}
