import assert from 'node:assert/strict';
import { test } from 'node:test';
import { steps } from '../checks/steps.mjs';
import { chooseSteps, describeOmitted } from './test.mjs';

const chosen = (tier, options) =>
  chooseSteps(steps[tier], options).map(({ name }) => name);

test('--only keeps the order of the steps, whatever the spaces and case', () => {
  assert.deepEqual(chosen('standard', { only: 'unit, Lint' }), [
    'lint',
    'unit',
  ]);
});

test('--skip leaves all other steps', () => {
  assert.deepEqual(chosen('slow', { skip: 'build' }), [
    'scripts',
    'control-plane',
    'unit',
    'browser',
    'lint',
    'prettier',
    'openapi',
    'manifests',
    'api-reports',
    'knip',
    'packages',
  ]);
});

test('npm test leaves steps to the slow tier, but still accepts their names', () => {
  const moved = [
    'lint',
    'prettier',
    'openapi',
    'manifests',
    'scripts',
    'api-reports',
    'knip',
    'build',
    'browser',
  ];
  for (const name of moved) {
    assert.ok(!chosen('standard', {}).includes(name));
    assert.ok(chosen('slow', {}).includes(name));
    assert.deepEqual(chosen('standard', { only: name }), [name]);
    assert.deepEqual(
      chosen('standard', { skip: name }),
      chosen('standard', {}),
    );
  }
});

test('a step that the tier lacks is refused with those that it has', () => {
  assert.throws(
    () => chosen('quick', { only: 'lint' }),
    /Unknown step "lint"\. Use one of: unit\./,
  );
});

test('the summary names what did not run, and its command', () => {
  const summary = options =>
    describeOmitted('standard', chooseSteps(steps.standard, options)).join(
      '\n',
    );
  assert.match(summary({}), /^Not run: .*lint.*PostgreSQL.*\n.*test:slow$/);
  assert.match(summary({ skip: 'types' }), /^Not run: types\.\n.*npm test\n/);
  assert.doesNotMatch(summary({ only: 'lint' }), /lint/);
});
