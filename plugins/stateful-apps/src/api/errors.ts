/** The ID of the running repair, if that is why the backend refused a new one. */
export function conflictingRepairId(error: Error): string | undefined {
  const { cause } = error as { cause?: { repair?: { id?: unknown } } };
  const id = cause?.repair?.id;
  return typeof id === 'string' ? id : undefined;
}
