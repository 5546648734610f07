import { parseQuantity } from '../../kubernetes/parseQuantity';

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
