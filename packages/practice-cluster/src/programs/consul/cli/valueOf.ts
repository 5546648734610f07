/** The value of `-name=VALUE` or `-name VALUE`. */
export function valueOf(
  args: readonly string[],
  name: string,
): string | undefined {
  const at = args.findIndex(arg => new RegExp(`^--?${name}(=|$)`).test(arg));
  if (at < 0) return undefined;
  const [, ...value] = args[at].split('=');
  return value.length > 0 ? value.join('=') : args[at + 1];
}
