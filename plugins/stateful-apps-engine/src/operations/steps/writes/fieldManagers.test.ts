import { recordManagers, returnField, returnTemplate } from './fieldManagers';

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

it('gives a rolled-back template to the source, except for one annotation', () => {
  const image = { 'f:spec': { 'f:image': {} } };
  const restart = () => ({
    'f:metadata': { 'f:annotations': { 'f:restartedAt': {} } },
  });
  const source = entry('helm', 'Apply', 'selector', 'template');
  const plugin = entry('stateful-apps', 'Update');
  plugin.fieldsV1['f:spec']['f:template'] = { ...image, ...restart() };

  const [applied, patched] = returnTemplate(
    { managedFields: [source, plugin] },
    'restartedAt',
  );
  expect(applied.fieldsV1['f:spec']['f:template']).toEqual({
    ...image,
    'f:metadata': { 'f:annotations': {} },
  });
  expect(patched.fieldsV1['f:spec']).toEqual({});
  expect(
    returnTemplate({ managedFields: [plugin] }, 'restartedAt'),
  ).toBeUndefined();
});
