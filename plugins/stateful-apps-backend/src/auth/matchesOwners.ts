/** An entity reference can omit its kind and the default namespace. */
export function spellingsOf(entityRef: string): string[] {
  return [entityRef, entityRef.replace(':default/', ':')].flatMap(it => [
    it,
    it.replace(/^.*:/, ''),
  ]);
}

export function matchesOwners(
  owners: readonly string[],
  { owners: wanted }: { owners?: string[] },
): boolean {
  return (
    !wanted ||
    owners
      .flatMap(spellingsOf)
      .some(it => wanted.length === 0 || wanted.includes(it))
  );
}
