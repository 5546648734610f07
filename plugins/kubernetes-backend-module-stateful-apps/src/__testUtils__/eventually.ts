/** Polls a condition for up to 20 s of real time, which real sockets need. */
export async function eventually(
  holds: () => boolean | Promise<boolean>,
  what: string = String(holds),
): Promise<void> {
  const end = Date.now() + 20_000;
  while (!(await holds())) {
    if (Date.now() > end) throw new Error(`Never seen: ${what}`);
    await new Promise(resolve => setTimeout(resolve, 5));
  }
}
