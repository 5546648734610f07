/** A text that others wrote, with exactly one full stop at its end unless it ends in another mark. @internal */
export function asSentence(text: string): string {
  let end = text.length;
  while (end > 0 && /[.\s]/.test(text[end - 1])) end -= 1;
  const bare = text.slice(0, end);
  return /[?!…]$/.test(bare) ? bare : `${bare}.`;
}
