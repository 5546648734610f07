/** Text that stays text where Markdown is read, whatever stands in it. @public */
export function escapeMarkdown(text: string): string {
  return (
    text
      .replace(/&/g, '&amp;')
      .replace(/</g, '&lt;')
      .replace(/[\\`*_[\]|~]/g, '\\$&')
      // At the start of a line, these begin a heading, a quote or a list.
      .replace(/^( {0,3})([#>+=-])/gm, '$1\\$2')
      .replace(/^( {0,3}\d{1,9})([.)])(?=\s|$)/gm, '$1\\$2')
  );
}
