/** A spreadsheet runs a cell that starts like a formula, even a quoted one. Some locales also start a cell at a semicolon. */
function cellOf(value: unknown): string {
  const text = [value ?? []]
    .flat()
    .join(' ')
    .replace(/(^|[;\t\r\n])(?=[\s"]*[-=+@＝＋－＠])/g, "$1'");
  return `"${text.replaceAll('"', '""')}"`;
}

/** All pages of a list as CSV. The byte order mark makes Excel read it as UTF-8. */
export async function csvOf<TItem>(
  columns: Record<string, (item: TItem) => unknown>,
  loadPage: (
    cursor?: string,
  ) => Promise<{ items: TItem[]; nextCursor?: string }>,
): Promise<string> {
  const lines = [Object.keys(columns).join()];
  let cursor: string | undefined;
  do {
    const page = await loadPage(cursor);
    for (const item of page.items)
      lines.push(
        Object.values(columns)
          .map(read => cellOf(read(item)))
          .join(),
      );
    cursor = page.nextCursor;
  } while (cursor);
  return `\uFEFF${lines.join('\r\n')}\r\n`;
}
