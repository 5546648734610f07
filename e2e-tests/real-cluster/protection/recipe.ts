import assert from 'node:assert/strict';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { OwnedApp } from '../disasters/OwnedApp';
import { commandsIn } from '../documented';
import { eventually } from '../settle';

const PAGES = [
  'open-a-copy.md',
  'restore-by-hand.md',
  'databases.md',
  'without-snapshots.md',
];

/**
 * Runs the commands below a heading of the manual.
 *
 * @param values - What a reader puts in for each placeholder.
 * @param cwd - Default: an empty directory.
 */
export async function followRecipe(
  app: OwnedApp,
  heading: string,
  values: Record<string, string> = {},
  cwd?: string,
): Promise<string> {
  const { checkout, kubectl } = app.run;
  const pages = await Promise.all(
    PAGES.map(it => readFile(join(checkout, 'docs', it), 'utf8')),
  );
  const section = pages
    .flatMap(it => it.split(/^#+ /m))
    .find(it => it.startsWith(`${heading}\n`));
  const all: Record<string, string> = {
    namespace: app.ref.namespace,
    app: app.ref.name,
    ...values,
  };
  const commands = commandsIn(section ?? '').replace(
    /<([a-z-]+)>/g,
    (placeholder, name) => all[name] ?? assert.fail(`${placeholder} is new.`),
  );
  assert(commands, `The manual has no commands below "${heading}".`);
  const directory = await mkdtemp(join(tmpdir(), 'recipe-'));
  try {
    return await kubectl.script(
      `cd '${cwd ?? directory}'\n${commands}`,
      600_000,
    );
  } finally {
    await rm(directory, { recursive: true });
  }
}

/** Copies the first replica, and waits until the pod runs and the app's view has it. */
export async function openCopy(app: OwnedApp, snapshot: string): Promise<void> {
  await app.operate({ repair: 'copy-snapshot', snapshot, ordinal: 0 });
  await followRecipe(app, "Read last night's data");
  await eventually(30_000, async () => {
    const { copy } = (await app.view()).snapshots ?? {};
    assert.equal(`${copy?.snapshot} ${copy?.state}`, `${snapshot} provisioned`);
  });
  const endpoints = await app.kubectl(
    'get',
    'endpointslices',
    '-o=jsonpath={.items[*].endpoints[*].targetRef.name}',
  );
  assert.match(endpoints, /-0\b/);
  assert.doesNotMatch(endpoints, /-copy/);
}

/** Nothing in the copy listens on TCP, where it would need no password. */
export async function assertNoPort(app: OwnedApp): Promise<void> {
  const sockets = await app.kubectl(
    ...['exec', `${app.ref.name}-copy`, '--', 'sh', '-c', 'cat /proc/net/tcp*'],
  );
  // The kernel writes the state LISTEN as 0A.
  assert.doesNotMatch(sockets, / 0A /);
}

/** Deletes the copy, and waits until its pod and PVCs are gone. */
export async function deleteCopy(app: OwnedApp): Promise<void> {
  await app.operate({ repair: 'delete-copy' });
  await eventually(
    60_000,
    async () => {
      const left = await app.kubectl('get', 'pods,pvc', '-o=name');
      assert.doesNotMatch(left, /-copy/);
      assert.equal((await app.view()).snapshots?.copy, undefined);
    },
    2_000,
  );
}
