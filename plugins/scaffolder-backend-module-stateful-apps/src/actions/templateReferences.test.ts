import { readdirSync, readFileSync } from 'fs';
import { join, resolve } from 'path';
import { parse } from 'yaml';

const FOLDER = resolve(__dirname, '../../../../templates');
const FILES = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }).filter(
  it => it.endsWith('template.yaml'),
);

/** These fields control the form, and no step reads their value. */
const FORM_ONLY = [
  'allSettings',
  'delivery',
  'preflight',
  'resolvedImage',
  'approval',
];

/** The fields of a form, including the conditional ones. */
function fieldsOf(schema): string[] {
  if (!schema || typeof schema !== 'object') return [];
  const { properties = {}, ...rest } = schema;
  return [...Object.keys(properties), ...Object.values(rest).flatMap(fieldsOf)];
}

// The scaffolder renders a mistyped name as nothing, so the action uses its default.
describe.each(FILES)('%s', file => {
  const { spec } = parse(readFileSync(join(FOLDER, file), 'utf8'));
  const text = JSON.stringify([spec.steps, spec.output]);
  const used = (pattern: RegExp) =>
    new Set([...text.matchAll(pattern)].map(([, name]) => name));

  it('uses exactly the fields of its form', () => {
    expect(used(/\bparameters\.(\w+)/g)).toEqual(
      new Set(fieldsOf(spec.parameters).filter(it => !FORM_ONLY.includes(it))),
    );
  });

  it('reads only the output of its own steps', () => {
    const ids = spec.steps.map(({ id }) => id);
    expect(ids).toEqual(
      expect.arrayContaining([...used(/\bsteps\.(\w+)\.output/g)]),
    );
  });
});
