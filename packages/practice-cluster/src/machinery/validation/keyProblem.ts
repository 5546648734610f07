/** What labels, their values and other keys are made of. */
export const NAME_PART = '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]';

const KEY = new RegExp(`^([a-z0-9.-]+/)?${NAME_PART}$`);
const MAX_NAME = 63;
const NAME_WORDS = `name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '${NAME_PART}')`;

/** What is wrong with the key of a label or an annotation, or `undefined`. */
export function keyProblem(key: string): string | undefined {
  if (!KEY.test(key)) return NAME_WORDS;
  return key.slice(key.indexOf('/') + 1).length > MAX_NAME
    ? `name part must be no more than ${MAX_NAME} characters`
    : undefined;
}
