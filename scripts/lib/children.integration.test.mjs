import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

const CHILDREN = new URL('./children.mjs', import.meta.url).href;

/** Starts a child that starts one of its own, and prints the process ids of both. */
const PARENT = `
  import { startChild } from ${JSON.stringify(CHILDREN)};
  const [, script, patience] = process.argv;
  const child = startChild('sh', ['-c', script], {
    patienceMs: patience ? Number(patience) : undefined,
  });
  child.stdout.pipe(process.stdout);
  setInterval(() => {}, 1000);
`;

function isAlive(pid) {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

async function waitUntilGone(pids) {
  const deadline = Date.now() + 15_000;
  while (pids.some(isAlive) && Date.now() < deadline) await sleep(20);
  return pids.filter(isAlive);
}

async function startFamily(script, { between, patienceMs = '' } = {}) {
  const settings = ['--input-type=module', '-e', PARENT];
  const args = [...settings, script, String(patienceMs)];
  const parent = between
    ? spawn('sh', ['-c', '"$0" "$@" & wait', process.execPath, ...args])
    : spawn(process.execPath, args);
  parent.stdout.setEncoding('utf8');
  const [text] = await once(parent.stdout, 'data');
  return { parent, pids: text.trim().split(' ').map(Number) };
}

const FAMILY = 'sleep 300 & echo $$ $!; wait';
const STUBBORN = 'trap "" TERM; sleep 300 & echo $$ $!; wait; wait; sleep 300';
const SLOW =
  'trap "sleep 1; echo ended; exit" TERM; sleep 300 & echo $$ $!; wait';
/** In its group stays a zombie: who would have to take it away is in another one, and does not. */
const HAUNTED = `exec perl -e '
  my $group = $$;
  if (!fork) {
    setpgrp(0, 0);
    my $keeper = $$;
    if (!fork) {
      setpgrp(0, $group) or die;
      print "$group $keeper";
      exit;
    }
    sleep 300;
  }
  sleep 300;
'`;

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
  test(`${signal} ends everything that was started`, async () => {
    const { parent, pids } = await startFamily(FAMILY);
    assert.ok(pids.every(isAlive));
    parent.kill(signal);
    await once(parent, 'exit');
    assert.deepEqual(await waitUntilGone(pids), []);
  });
}

test('a program that does not listen is killed', async () => {
  const { parent, pids } = await startFamily(STUBBORN);
  parent.kill('SIGTERM');
  await once(parent, 'exit');
  assert.deepEqual(await waitUntilGone(pids), []);
});

test('a program has the time that is set for it', async () => {
  const { parent } = await startFamily(SLOW, { patienceMs: 0 });
  let output = '';
  parent.stdout.on('data', text => {
    output += text;
  });
  parent.kill('SIGTERM');
  await once(parent, 'close');
  assert.equal(output, '');
});

test(
  'a zombie that nobody takes away is not waited for',
  {
    skip: spawnSync('perl', ['-v']).error && 'there is no perl to make one',
    timeout: 30_000,
  },
  async t => {
    const { parent, pids } = await startFamily(HAUNTED, { patienceMs: 0 });
    const [program, keeper] = pids;
    t.after(() => process.kill(keeper, 'SIGKILL'));
    parent.kill('SIGTERM');
    await once(parent, 'exit');
    assert.deepEqual(await waitUntilGone([program]), []);
  },
);

test('nothing stays behind when the one who started it is killed without a word', async () => {
  const { parent, pids } = await startFamily(FAMILY, { between: true });
  parent.kill('SIGKILL');
  assert.deepEqual(await waitUntilGone(pids), []);
});

test('nothing stays behind when nobody reads the output any more', async () => {
  const { parent, pids } = await startFamily(
    'sleep 300 & quiet=$!; while sleep 0.1; do echo $$ $quiet; done',
  );
  parent.stdout.destroy();
  await once(parent, 'exit');
  assert.deepEqual(await waitUntilGone(pids), []);
});
