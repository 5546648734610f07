const ENTITY_NAME = /^[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/;
const ENTITY_NAMESPACE = /^[A-Za-z0-9](?:[-A-Za-z0-9]{0,61}[A-Za-z0-9])?$/;
const KIND = /^[A-Za-z][A-Za-z0-9]{0,62}$/;
const REF = /^([^:/]+):([^:/]+)\/([^:/]+)$/;

/**
 * Whether this is a whole entity reference: `kind:namespace/name`.
 *
 * @returns what is wrong, in one sentence; `undefined` if nothing is.
 * @public
 */
export function checkEntityRef(ref: string): string | undefined {
  const [, kind, namespace, name] = REF.exec(ref) ?? [];
  const right =
    kind !== undefined &&
    KIND.test(kind) &&
    ENTITY_NAMESPACE.test(namespace) &&
    ENTITY_NAME.test(name);
  return right
    ? undefined
    : `${JSON.stringify(
        ref.slice(0, 80),
      )} is no entity reference with kind, namespace and name, for example \`component:default/web\`.`;
}
