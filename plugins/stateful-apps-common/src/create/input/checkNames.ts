/**
 * The maximum length of an app name. The label `controller-revision-hash` holds
 * the name plus a hash of up to ten characters, and label values are limited to
 * 63. Pod (`<name>-N`), Service and PVC (`html-<name>-N`) names then fit too.
 */
const LENGTH = 52;

/** Service names must begin with a letter, so app names must too. */
const NAME = /^[a-z](?:[-a-z0-9]*[a-z0-9])?$/;

/**
 * Validates the name of an app, which its StatefulSet and Services share.
 *
 * @returns an error message, or `undefined` if it is valid.
 */
export function checkAppName(name: string): string | undefined {
  if (name.length > LENGTH) {
    return `The name has ${name.length} characters; the limit is ${LENGTH}. Pod names, PVC names and labels add to it, and Kubernetes allows 63.`;
  }
  return NAME.test(name)
    ? undefined
    : `${JSON.stringify(name)} is not a valid app name. Use lower-case letters, digits and hyphens, begin with a letter and do not end with a hyphen, for example \`web\`.`;
}

const NAMESPACE = /^[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?$/;

/**
 * Validates a namespace name.
 *
 * @returns an error message, or `undefined` if it is valid.
 */
export function checkNamespaceName(name: string): string | undefined {
  return NAMESPACE.test(name)
    ? undefined
    : `${JSON.stringify(name.slice(0, 80))} is not a valid namespace name. Use at most 63 lower-case letters, digits and hyphens, with a letter or digit at each end.`;
}

const SUBDOMAIN =
  /^[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*$/;

/**
 * Validates the name of an object such as a StorageClass.
 *
 * @returns an error message, or `undefined` if it is valid.
 */
export function checkObjectName(name: string): string | undefined {
  return name.length <= 253 && SUBDOMAIN.test(name)
    ? undefined
    : `${JSON.stringify(name.slice(0, 80))} is not a valid object name. Use at most 253 lower-case letters, digits, hyphens and dots, with a letter or digit at each end of every part.`;
}

const ENTITY_NAME = /^[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/;
const ENTITY_NAMESPACE = /^[A-Za-z0-9](?:[-A-Za-z0-9]{0,61}[A-Za-z0-9])?$/;
const KIND = /^[A-Za-z][A-Za-z0-9]{0,62}$/;
const REF = /^([^:/]+):([^:/]+)\/([^:/]+)$/;

/**
 * Validates a full entity reference: `kind:namespace/name`.
 *
 * @returns an error message, or `undefined` if it is valid.
 */
export function checkEntityRef(ref: string): string | undefined {
  const [, kind, namespace, name] = REF.exec(ref) ?? [];
  const isValid =
    kind !== undefined &&
    KIND.test(kind) &&
    ENTITY_NAMESPACE.test(namespace) &&
    ENTITY_NAME.test(name);
  return isValid
    ? undefined
    : `${JSON.stringify(ref.slice(0, 80))} is not a valid entity reference. Give kind, namespace and name, for example \`component:default/web\`.`;
}
