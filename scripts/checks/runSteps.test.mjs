import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { runSteps } from './runSteps.mjs';

const say = () => {};

test('checks run two at a time, and tests have the machine to themselves', async () => {
  const running = new Map();
  const step = (name, concurrent) => ({
    name,
    concurrent,
    execute: () => new Promise(resolve => running.set(name, resolve)),
  });
  const runningAfter = async name => {
    running.get(name)({ ok: true });
    running.delete(name);
    await setImmediate();
    return [...running.keys()];
  };
  const steps = [
    step('types', true),
    step('prettier', true),
    step('lint', true),
    step('unit'),
    step('browser'),
  ];
  const done = runSteps(steps, say);
  assert.deepEqual([...running.keys()], ['types', 'prettier']);
  assert.deepEqual(await runningAfter('prettier'), ['types', 'lint']);
  assert.deepEqual(await runningAfter('lint'), ['types']);
  assert.deepEqual(await runningAfter('types'), ['unit']);
  assert.deepEqual(await runningAfter('unit'), ['browser']);
  await runningAfter('browser');
  assert.deepEqual(
    (await done).map(({ name }) => name),
    steps.map(({ name }) => name),
  );
});

test('a step that fails holds back only those that need it', async () => {
  const passes = async () => ({ ok: true });
  const results = await runSteps(
    [
      { name: 'types', concurrent: true, execute: async () => ({ ok: false }) },
      {
        name: 'lint',
        concurrent: true,
        execute: () => Promise.reject(new Error('no yarn')),
      },
      { name: 'api-reports', needs: 'types', execute: passes },
      { name: 'unit', execute: passes },
    ],
    say,
  );
  assert.deepEqual(
    results.map(({ state, reason }) => [state, reason]),
    [
      ['failed', undefined],
      ['failed', 'no yarn'],
      ['skipped', 'types did not pass'],
      ['passed', undefined],
    ],
  );
});
