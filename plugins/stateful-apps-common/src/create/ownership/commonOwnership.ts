import { Ownership, readOwnership } from './';

/**
 * To whom an app belongs whose StatefulSet is gone: to whom all that is left of
 * it belongs. One object that says otherwise, or nothing, leaves it to nobody,
 * as whoever may write one object could else claim the others.
 *
 * @param objects - as the API server gave them.
 * @public
 */
export function commonOwnership(
  objects: readonly unknown[],
): Ownership | undefined {
  const [first, ...others] = objects.map(readOwnership);
  const agree = others.every(
    each =>
      each?.entityRef === first?.entityRef && each?.owner === first?.owner,
  );
  return agree ? first : undefined;
}
