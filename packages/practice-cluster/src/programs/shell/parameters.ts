/** `$1` and the following. They are kept among a shell's variables. */
export function parametersOf(variables: ReadonlyMap<string, string>): string[] {
  return Array.from({ length: Number(variables.get('#') ?? 0) }, (_, at) =>
    variables.get(String(at + 1))!,
  );
}

/** Replaces `$1` and the following, and with them `$#` and `$*`. */
export function setParameters(
  variables: Map<string, string>,
  values: readonly string[],
): void {
  for (const at of parametersOf(variables).keys())
    variables.delete(String(at + 1));
  for (const [at, value] of values.entries())
    variables.set(String(at + 1), value);
  variables.set('#', String(values.length));
  variables.set('*', values.join(' '));
}

/** The variables that a command inherits. */
export function environmentOf(
  variables: ReadonlyMap<string, string>,
): Map<string, string> {
  return new Map(
    [...variables].filter(([name]) => !/^([?#*]|\d+)$/.test(name)),
  );
}
