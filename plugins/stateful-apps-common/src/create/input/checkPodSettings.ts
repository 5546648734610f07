import { parseQuantity } from '../../kubernetes/parseQuantity';

const PREFIX =
  /^[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*$/;
const NAME = /^[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/;

/**
 * Whether this can be the key of a node's label.
 *
 * @returns what is wrong, in one sentence; `undefined` if nothing is.
 * @public
 */
export function checkTopologyKey(key: string): string | undefined {
  const slash = key.indexOf('/');
  const prefix = slash < 0 ? undefined : key.slice(0, slash);
  const right =
    NAME.test(key.slice(slash + 1)) &&
    (prefix === undefined || (prefix.length <= 253 && PREFIX.test(prefix)));
  return right
    ? undefined
    : `${JSON.stringify(
        key.slice(0, 80),
      )} is no key of a node's label, such as \`kubernetes.io/hostname\` or \`topology.kubernetes.io/zone\`.`;
}

/** `10Gb`, `10 GiB`, `10gi`: what people write and what they mean by it. */
const LOOKALIKE = /^(\d{1,12})\s*([kmgtpe])(?:i?b|i)?$/i;

function hint(text: string): string {
  const match = LOOKALIKE.exec(text.trim());
  return match
    ? `Did you mean \`${match[1]}${match[2].toUpperCase()}i\`?`
    : 'Examples are `1Gi`, `512Mi` and `500m`.';
}

/**
 * Whether this is a Kubernetes quantity above zero, and for bytes a whole
 * number of them.
 *
 * @returns what is wrong, in one sentence; `undefined` if nothing is.
 * @public
 */
export function checkQuantity(
  text: string,
  unit: 'bytes' | 'cores',
): string | undefined {
  const shown = JSON.stringify(text.slice(0, 80));
  const value = parseQuantity(text);
  if (value === undefined) {
    return `${shown} is no Kubernetes quantity. ${hint(text)}`;
  }
  if (!(value > 0)) return `${shown} is not more than zero.`;
  if (unit === 'bytes' && value < 1) {
    return `${shown} is less than one byte: \`m\` stands for a thousandth. Did you mean \`Mi\`?`;
  }
  return undefined;
}

const HOST_PART = '[A-Za-z0-9](?:[-A-Za-z0-9]*[A-Za-z0-9])?';
const HOST = `(?:${HOST_PART}(?:\\.${HOST_PART})*|\\[[0-9A-Fa-f:]+\\])(?::[0-9]+)?`;
const PATH_PART = '[a-z0-9]+(?:(?:\\.|_|__|-+)[a-z0-9]+)*';
const TAG = '[A-Za-z0-9_][-A-Za-z0-9_.]{0,127}';
const DIGEST =
  '[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,}';

/** The grammar of a reference in the OCI distribution's own words. */
const REFERENCE = new RegExp(
  `^((?:${HOST}/)?${PATH_PART}(?:/${PATH_PART})*)(?::${TAG})?(?:@${DIGEST})?$`,
);

/**
 * Whether this names an image, as container runtimes read it.
 *
 * @returns what is wrong, in one sentence; `undefined` if nothing is.
 * @public
 */
export function checkImageReference(image: string): string | undefined {
  const name = image.length <= 512 ? REFERENCE.exec(image)?.[1] : undefined;
  return name !== undefined && name.length <= 255
    ? undefined
    : `${JSON.stringify(
        image.slice(0, 80),
      )} is no reference of an image: \`[registry/]name[:tag][@digest]\`, for example \`hashicorp/consul:1.22\`.`;
}
