import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { runSteps } from './runSteps.mjs';

const say = () => {};

test('lanes run beside each other, and a step waits for the one that it needs', async () => {
  const running = new Map();
  const step = (name, lanes, needs) => ({
    name,
    lanes,
    needs,
    execute: () => new Promise(resolve => running.set(name, resolve)),
  });
  const runningAfter = async name => {
    running.get(name)?.({ ok: true });
    running.delete(name);
    await setImmediate();
    return [...running.keys()].sort();
  };
  const steps = [
    step('types', ['checks']),
    step('build', ['checks']),
    step('lint', ['checks']),
    step('unit', ['tests']),
    step('browser', ['tests'], 'build'),
    step('packages', ['tests', 'checks']),
  ];
  const done = runSteps(steps, say);
  assert.deepEqual(await runningAfter(), ['types', 'unit']);
  assert.deepEqual(await runningAfter('types'), ['build', 'unit']);
  assert.deepEqual(await runningAfter('unit'), ['build']);
  assert.deepEqual(await runningAfter('build'), ['browser', 'lint']);
  assert.deepEqual(await runningAfter('browser'), ['lint']);
  assert.deepEqual(await runningAfter('lint'), ['packages']);
  await runningAfter('packages');
  assert.deepEqual(
    (await done).map(({ name }) => name),
    steps.map(({ name }) => name),
  );
});

test('a step that fails holds back only those that need it', async () => {
  const passes = async () => ({ ok: true });
  const results = await runSteps(
    [
      { name: 'types', execute: async () => ({ ok: false }) },
      {
        name: 'lint',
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
