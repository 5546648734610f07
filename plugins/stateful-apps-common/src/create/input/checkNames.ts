/**
 * The longest name of an app. A StatefulSet's name and a hash of up to ten
 * letters stand in the label `controller-revision-hash`, whose values end at
 * 63; pods (`<name>-N`), Services and claims (`html-<name>-N`) fit with it.
 */
const LENGTH = 52;

/** Services must begin with a letter, so all objects of an app do. */
const NAME = /^[a-z](?:[-a-z0-9]*[a-z0-9])?$/;

/**
 * Whether an app, and so its StatefulSet and Services, may be called this.
 *
 * @returns what is wrong, in one sentence; `undefined` if nothing is.
 * @public
 */
export function checkAppName(name: string): string | undefined {
  if (name.length > LENGTH) {
    return `A name may have ${LENGTH} characters, this one has ${name.length}: its pods, claims and labels add to it, and Kubernetes ends them at 63.`;
  }
  return NAME.test(name)
    ? undefined
    : `${JSON.stringify(
        name,
      )} is no name for an app: lower-case letters, digits and hyphens, beginning with a letter and not ending with a hyphen, for example \`web\`.`;
}

const NAMESPACE = /^[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?$/;

/**
 * Whether a namespace may be called this.
 *
 * @returns what is wrong, in one sentence; `undefined` if nothing is.
 * @public
 */
export function checkNamespaceName(name: string): string | undefined {
  return NAMESPACE.test(name)
    ? undefined
    : `${JSON.stringify(
        name.slice(0, 80),
      )} is no name of a namespace: at most 63 lower-case letters, digits and hyphens, with a letter or digit at either end.`;
}

const SUBDOMAIN =
  /^[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*$/;

/**
 * Whether an object, such as a storage class, may be called this.
 *
 * @returns what is wrong, in one sentence; `undefined` if nothing is.
 * @public
 */
export function checkObjectName(name: string): string | undefined {
  return name.length <= 253 && SUBDOMAIN.test(name)
    ? undefined
    : `${JSON.stringify(
        name.slice(0, 80),
      )} is no name of an object: at most 253 lower-case letters, digits, hyphens and dots, with a letter or digit at either end of each part.`;
}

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
