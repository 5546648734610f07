/** The verb that agrees with a number of names. @internal */
export function pluralizeVerb(
  names: { length: number },
  one: string,
  several: string,
): string {
  return names.length === 1 ? one : several;
}
