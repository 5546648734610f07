/** The reason of the first cause in the details of an API error. */
export function causeOf(details: unknown): string {
  const { causes } = details as { causes: Array<{ reason: string }> };
  return causes[0].reason;
}
