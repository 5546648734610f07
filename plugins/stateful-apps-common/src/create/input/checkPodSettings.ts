import { parseQuantity } from '../../kubernetes/parseQuantity';

const PREFIX =
  /^[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*$/;
const NAME = /^[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/;

/**
 * Validates a node label key.
 *
 * @returns an error message, or `undefined` if it is valid.
 */
export function checkTopologyKey(key: string): string | undefined {
  const slash = key.indexOf('/');
  const prefix = slash < 0 ? undefined : key.slice(0, slash);
  const isValid =
    NAME.test(key.slice(slash + 1)) &&
    (prefix === undefined || (prefix.length <= 253 && PREFIX.test(prefix)));
  return isValid
    ? undefined
    : `${JSON.stringify(key.slice(0, 80))} is not a valid node label key, such as \`kubernetes.io/hostname\` or \`topology.kubernetes.io/zone\`.`;
}

/** Common misspellings of a quantity: `10Gb`, `10 GiB`, `10gi`. */
const LOOKALIKE = /^(\d{1,12})\s*([kmgtpe])(?:i?b|i)?$/i;

function hint(text: string, unit: 'bytes' | 'cores'): string {
  if (unit === 'cores') return 'Examples are `500m` and `2`.';
  const match = LOOKALIKE.exec(text.trim());
  return match
    ? `Did you mean \`${match[1]}${match[2].toUpperCase()}i\`?`
    : 'Examples are `512Mi` and `1Gi`.';
}

/**
 * Validates a Kubernetes quantity. It must be positive, and at least 1 for
 * bytes.
 *
 * @returns an error message, or `undefined` if it is valid.
 */
export function checkQuantity(
  text: string,
  unit: 'bytes' | 'cores',
): string | undefined {
  const shown = JSON.stringify(text.slice(0, 80));
  const value = parseQuantity(text);
  if (value === undefined) {
    return `${shown} is not a valid Kubernetes quantity. ${hint(text, unit)}`;
  }
  if (!(value > 0)) return `${shown} must be greater than zero.`;
  if (unit === 'bytes' && value < 1) {
    return `${shown} is less than one byte: \`m\` means a thousandth. Did you mean \`${parseFloat(text)}Mi\`?`;
  }
  return undefined;
}

/** Validates the size of a volume or of memory. Below 1Mi, the unit is missing or mistyped. */
export function checkSize(text: string): string | undefined {
  const problem = checkQuantity(text, 'bytes');
  if (problem || parseQuantity(text)! >= 1e6) return problem;
  const amount = parseFloat(text);
  return `${text} is less than 1Mi: a number without a unit means bytes, and \`m\` a thousandth. Did you mean \`${amount}Mi\` or \`${amount}Gi\`?`;
}

const HOST_PART = '[A-Za-z0-9](?:[-A-Za-z0-9]*[A-Za-z0-9])?';
const HOST = `(?:${HOST_PART}(?:\\.${HOST_PART})*|\\[[0-9A-Fa-f:]+\\])(?::[0-9]+)?`;
const PATH_PART = '[a-z0-9]+(?:(?:\\.|_|__|-+)[a-z0-9]+)*';
const TAG = '[A-Za-z0-9_][-A-Za-z0-9_.]{0,127}';
const DIGEST =
  '[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,}';

/** The reference grammar of OCI distribution. */
const REFERENCE = new RegExp(
  `^((?:${HOST}/)?${PATH_PART}(?:/${PATH_PART})*)(?::${TAG})?(?:@${DIGEST})?$`,
);

/**
 * Validates an image reference as container runtimes parse it.
 *
 * @returns an error message, or `undefined` if it is valid.
 */
export function checkImageReference(image: string): string | undefined {
  const name = image.length <= 512 ? REFERENCE.exec(image)?.[1] : undefined;
  return name !== undefined && name.length <= 255
    ? undefined
    : `${JSON.stringify(image.slice(0, 80))} is not a valid image reference. Use \`[registry/]name[:tag][@digest]\`, for example \`hashicorp/consul:1.22\`.`;
}
