import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { waitFor } from './waitFor.mjs';

function startWaiting(t) {
  t.mock.timers.enable({ apis: ['setInterval', 'setTimeout'] });
  const [app, backend] = [Promise.withResolvers(), Promise.withResolvers()];
  const lines = [];
  const done = waitFor(
    { 'the app': app.promise, 'the backend': backend.promise },
    line => lines.push(line),
  );
  const printedIn = async ms => {
    await setImmediate();
    t.mock.timers.tick(ms);
    return [...new Set(lines.splice(0))];
  };
  return { app, backend, done, printedIn };
}

test('it waits for an hour, and names only what is pending', async t => {
  const { app, backend, done, printedIn } = startWaiting(t);
  assert.deepEqual(await printedIn(29_000), []);
  assert.deepEqual(await printedIn(1_000), [
    'still waiting for the app and the backend',
  ]);
  app.resolve(1);
  assert.deepEqual(await printedIn(3_600_000), [
    'still waiting for the backend',
  ]);
  backend.resolve(2);
  assert.deepEqual(await done, [1, 2]);
  assert.deepEqual(await printedIn(60_000), []);
});

test('a failure ends the wait and the reminders', async t => {
  const { backend, done, printedIn } = startWaiting(t);
  backend.reject(new Error('crashed'));
  await assert.rejects(done, /crashed/);
  assert.deepEqual(await printedIn(60_000), []);
});
