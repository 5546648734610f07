import { SecretValues } from './SecretValues';

/** Keys, tokens and lines of PEM; short enough words are none of them. */
const PIECES = /[A-Za-z0-9+/=-]{16,}/g;

/** Admission webhooks may quote what they refuse; keys and tokens are never part of what we tell. */
export function redactSecretValues(text: string, values: SecretValues): string {
  return Object.values(values)
    .flatMap(value => [
      value,
      Buffer.from(value).toString('base64'),
      ...(value.match(PIECES) ?? []),
    ])
    .reduce((rest, value) => rest.replaceAll(value, '<hidden>'), text);
}
