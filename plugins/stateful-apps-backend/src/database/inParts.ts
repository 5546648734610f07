/** SQLite takes no more than about a thousand values in one statement. */
const ROWS_PER_STATEMENT = 50;

/** Rows in parts that one statement takes. */
export function chunkRows<T>(rows: readonly T[]): T[][] {
  const parts: T[][] = [];
  for (let start = 0; start < rows.length; start += ROWS_PER_STATEMENT) {
    parts.push(rows.slice(start, start + ROWS_PER_STATEMENT));
  }
  return parts;
}
