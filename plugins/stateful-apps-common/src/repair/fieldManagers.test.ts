import { recordManagers, returnField } from './fieldManagers';

const entry = (manager, operation, ...fields) => ({
  manager,
  operation,
  fieldsV1: { 'f:spec': Object.fromEntries(fields.map(it => [`f:${it}`, {}])) },
});
const BEFORE = [
  entry('helm', 'Apply', 'ports', 'selector'),
  entry('kubectl-patch', 'Update', 'selector'),
];
const DURING = [
  entry('helm', 'Apply', 'ports'),
  entry('stateful-apps', 'Update', 'selector'),
];

it("returns a Service's selector to all its managers, also after a repeated step", () => {
  const annotations = recordManagers(
    { managedFields: BEFORE },
    'selector',
    false,
  );
  expect(
    recordManagers({ annotations, managedFields: DURING }, 'selector', true),
  ).toEqual({});
  expect(
    returnField({ annotations, managedFields: DURING }, 'selector', true),
  ).toEqual(BEFORE);
});

it('gives a field that 0.3.0 borrowed to the manager that applies the object', () => {
  expect(returnField({ managedFields: DURING }, 'selector', true)).toEqual([
    BEFORE[0],
  ]);
});
