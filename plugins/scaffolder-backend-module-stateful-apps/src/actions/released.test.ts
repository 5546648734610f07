import released from './__fixtures__/releasedActions.json';
import { createActions } from './createActions';

/** The dotted paths of a JSON schema's properties, each with its allowed values. */
function fieldsOf(schema, prefix = '') {
  return Object.entries(schema?.properties ?? {}).flatMap(([name, field]) => [
    `${prefix}${name}`,
    ...(field.enum ?? []).map(value => `${prefix}${name}=${value}`),
    ...fieldsOf(field, `${prefix}${name}.`),
  ]);
}

const actions = Object.fromEntries(
  createActions({}).map(({ id, schema }) => [
    id,
    {
      inputs: fieldsOf(schema.input),
      required: schema.input.required ?? [],
      outputs: fieldsOf(schema.output),
    },
  ]),
);

// The fixture was written from the released commit, 5f86ef7. Do not edit it.
it.each(Object.entries(released))(
  '%s keeps its released inputs and outputs, and requires no new input',
  (id, before) => {
    expect(actions[id]).toMatchObject({
      inputs: expect.arrayContaining(before.inputs),
      outputs: expect.arrayContaining(before.outputs),
    });
    expect(before.required).toEqual(
      expect.arrayContaining(actions[id].required),
    );
  },
);
