import { LeftoverClaimsView } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { OwnedApp } from '../disasters/OwnedApp';
import { followEtcdRestore } from '../protection/etcd';
import { capture, visit } from '../protection/pages';
import { followRecipe, openCopy } from '../protection/recipe';
import { eventually } from '../settle';
import { Database, FIVE_APPS } from './fiveApps';
import { restoreFollowingStatus } from './scaledPatroni';

type Member = Database & { title: string; app: OwnedApp };

async function assertKept({ app, read }: Member): Promise<void> {
  await app.ready();
  await eventually(
    90_000,
    async () => assert.deepEqual([...new Set(await read(app))], ['kept']),
    3_000,
  );
}

async function protect(member: Member): Promise<void> {
  const { app, manifest, write } = member;
  await app.apply(await manifest(app));
  await app.ready();
  await eventually(90_000, () => write(app), 3_000);
  await assertKept(member);
  await app.reached(
    await app.start({ repair: 'set-schedule', schedule: '24h' }),
  );
  await eventually(
    240_000,
    async () => {
      const { protection } = await app.view();
      assert.equal(protection?.state, 'protected', protection?.reason);
      assert.equal(protection.survives?.namespace, 'yes');
    },
    3_000,
  );
}

/** The command that the fleet's page shows for the app's newest retained set. */
function importCommand({ backend, ref }: OwnedApp): Promise<string> {
  return eventually(
    120_000,
    async () => {
      const { items } = (await backend.api.get(
        `/api/stateful-apps/leftover-claims?namespace=${ref.namespace}`,
      )) as LeftoverClaimsView;
      const { retained } = items.find(it => it.ref.name === ref.name) ?? {};
      return retained?.items[0]?.command ?? assert.fail('No import is shown.');
    },
    3_000,
  );
}

function importedSnapshot(app: OwnedApp) {
  return eventually(
    120_000,
    async () => {
      const { items = [] } = (await app.view()).snapshots ?? {};
      assert(
        items.length > 0 &&
          items.every(it => it.state === 'ready' && !it.isForeign),
        JSON.stringify(items),
      );
      return items[0];
    },
    2_000,
  );
}

/** No rule keeps these replicas apart, and their restored volumes are tied to a node. */
async function assertSpread(app: OwnedApp): Promise<void> {
  const { identities } = await app.view();
  const nodes = new Set(identities.map(it => it.place?.node));
  assert.equal(nodes.size, identities.length, [...nodes].join());
}

async function restoreEtcd({ app, manifest }: Member): Promise<void> {
  await app.apply(await manifest(app));
  await app.ready();
  const { set } = await importedSnapshot(app);
  const { guards } = await app.plan({
    repair: 'restore-volumes',
    snapshot: set!,
  });
  assert.match(guards[0].sentence, /restore-by-hand.md#restore-etcd/);
  const { items = [] } = (await app.view()).snapshots ?? {};
  await followEtcdRestore(
    app,
    items.map(it => it.name),
  );
}

/** Creates the app at 0 replicas, takes the restore that its status offers, and scales it up. */
export async function restoreFromStatus({
  app,
  manifest,
}: Pick<Member, 'app' | 'manifest'>): Promise<void> {
  const objects = await manifest(app);
  const { spec } = objects.find(it => it.kind === 'StatefulSet')!;
  const scale = { repair: 'scale', replicas: spec.replicas as number } as const;
  spec.replicas = 0;
  await app.apply(objects);
  await importedSnapshot(app);
  const { risks = [] } = await app.plan(scale);
  assert(risks.some(it => it.code === 'EmptyStart'));
  const offered = await eventually(
    60_000,
    async () =>
      (await app.view()).verdict.next?.requests?.[0] ??
      assert.fail('No restore is offered.'),
  );
  await app.operate(offered);
  await restoreFollowingStatus(app, scale);
}

/** Five scheduled apps lose their namespace, and return by the pages and the manual alone. */
export async function namespaceRestored(story: OwnedApp): Promise<void> {
  const { run, backend, ref } = story;
  const members = Object.entries(FIVE_APPS).map(
    ([title, database]): Member => ({
      ...database,
      title,
      app: new OwnedApp(run, backend, title, ref.namespace),
    }),
  );
  const commands = new Map<Member, string>();
  await story.step('five apps survive their namespace', async () => {
    await Promise.all(members.map(protect));
  });
  await story.step('a Redis key returns from a copy', async () => {
    const redis = members.find(it => it.title === 'Redis')!;
    const { app } = redis;
    await app.kubectl('exec', 'redis-0', '--', 'redis-cli', 'del', 'note');
    await openCopy(app, (await app.view()).snapshots!.items[0].set!);
    await followRecipe(app, 'Redis: bring back a key', {
      'data-directory': '/data',
      'primary-pod': 'redis-0',
      key: 'note',
    });
    await assertKept(redis);
  });
  await story.step('the remains show each import', async () => {
    await story.kubectl('delete', 'namespace', ref.namespace);
    for (const it of members) commands.set(it, await importCommand(it.app));
    await visit(members[0].app, async page => {
      const steps = page.getByRole('list', { name: 'Restore the app' });
      assert.match(await steps.innerText(), /guests.*24h/s);
      await page.getByRole('button', { name: 'Show import' }).first().click();
      await capture(story, page, 'import');
    });
  });
  for (const member of members)
    await story.step(`${member.title} has its data back`, async () => {
      const startedAt = Date.now();
      const command = commands.get(member)!;
      await run.kubectl.script(`${command}\n${command}`, 120_000);
      // The administrator's RoleBinding went with the namespace.
      if (member === members[0]) await run.allowRepairing(ref.namespace);
      await (member.title === 'etcd' ? restoreEtcd : restoreFromStatus)(member);
      await assertKept(member);
      if (member.title === 'Patroni') await assertSpread(member.app);
      return `${Math.round((Date.now() - startedAt) / 1000)} s`;
    });
}
