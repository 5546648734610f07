/** Waits up to 20 s of real time for a condition. */
export async function eventually(
  condition: () => boolean,
  everyMs = 10,
): Promise<void> {
  const end = Date.now() + 20_000;
  while (!condition()) {
    if (Date.now() > end) throw new Error(`Never held: ${condition}`);
    await new Promise(resolve => setTimeout(resolve, everyMs));
  }
}
