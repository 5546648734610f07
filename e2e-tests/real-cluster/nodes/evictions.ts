import { AdviceView } from '@stateful-apps/backstage-plugin-common';
import { strict as assert } from 'node:assert';
import { appPath } from '../backend/appPath';
import { ChangedApp } from '../change/ChangedApp';
import { eventually } from '../settle';

/** The rows of `list-peers`: node, ID, address, state and whether it is a voter. */
async function peersOf(app: ChangedApp, ordinal: number): Promise<string[][]> {
  const table = await app.sh(ordinal, 'consul operator raft list-peers');
  return table
    .split('\n')
    .slice(1)
    .map(line => line.split(/ +/));
}

/** Evicts each server as soon as the PDB allows it, and requires three working voters at that moment. */
async function evictInTurn(
  app: ChangedApp,
  leader: 'first' | 'last',
): Promise<void> {
  const evict = (name: string) =>
    app.run.kubectl.run(
      [
        'create',
        '--raw',
        `/api/v1/namespaces/${app.ref.namespace}/pods/${name}/eviction`,
        '-f',
        '-',
      ],
      {
        input: JSON.stringify({
          apiVersion: 'policy/v1',
          kind: 'Eviction',
          metadata: { name },
        }),
      },
    );
  const untilAllowed = () =>
    app.run.kubectl.run(
      [
        '-n',
        app.ref.namespace,
        'wait',
        'pdb/app',
        '--for=jsonpath={.status.disruptionsAllowed}=1',
        '--timeout=5m',
      ],
      { timeoutMs: 310_000 },
    );
  const order = (await peersOf(app, 0))
    .sort((a, b) => Number(a[3] === 'leader') - Number(b[3] === 'leader'))
    .map(([name]) => name);
  if (leader === 'first') order.reverse();

  let previous = 0;
  for (const name of order) {
    await untilAllowed();
    // Only a server that follows the leader can answer this.
    const [peers, addresses] = await Promise.all([
      peersOf(app, previous),
      app.pods('.status.podIP'),
    ]);
    await evict(name);
    assert.deepEqual(
      peers
        .filter(it => it[4] === 'true')
        .map(it => it[2])
        .sort(),
      addresses.map(it => `${it}:8300`).sort(),
    );
    previous = Number(name.at(-1));
  }
  await untilAllowed();
}

export async function evicted(app: ChangedApp, input: object): Promise<void> {
  await app.step('the cluster forms', async () => {
    await app.create(app.consul(input));
  });
  for (const leader of ['first', 'last'] as const)
    await app.step(
      `evictions wait for voters, with the leader ${leader}`,
      async () => {
        // The headless Service also lists servers that have not joined yet.
        let viaClient = '';
        const viaHeadless = await app.underWrites(async () => {
          viaClient = await app.underWrites(
            () => evictInTurn(app, leader),
            'app-client',
          );
        });
        return `client Service: ${viaClient}; headless Service: ${viaHeadless}`;
      },
    );
}

export async function restartedTogether(
  app: ChangedApp,
  input: object,
): Promise<void> {
  await app.step(
    'the cluster forms again after a restart of all pods',
    async () => {
      await app.create(app.consul(input));
      await app.sh(0, 'consul kv put kept yes');
      await app.kubectl('delete', 'pods', '-l=app=app', '--now');
      await eventually(
        480_000,
        async () => {
          assert.deepEqual(
            await app.pods('.status.containerStatuses[0].ready'),
            ['true', 'true', 'true'],
          );
          assert.equal(await app.sh(0, 'consul kv get kept'), 'yes');
        },
        5_000,
      );
    },
  );
  await app.step('evictions wait for voters', () => evictInTurn(app, 'first'));
}

/** Applies the patch of `ReadyBeforeVoting` to the course's Consul, with the printed commands. */
export async function courseProtected(app: ChangedApp): Promise<void> {
  await app.step('the recommendations protect the course preset', async () => {
    await app.create(app.consul({ preset: 'course' }));
    await app.sh(0, 'consul kv put kept yes');
    for (const reason of ['NoDisruptionBudget', 'ReadyBeforeVoting']) {
      const { patch, commands = [] } = await eventually(60_000, async () => {
        const { items } = (await app.run.api.get(
          `${appPath(app.ref)}/advice`,
        )) as AdviceView;
        const item = items.find(it => it.reason === reason);
        assert(item?.commands, item?.remedy);
        return item;
      });
      await app.run.kubectl.script(
        [
          'folder=$(mktemp -d); cd "$folder"',
          `cat > advice.yaml <<'END'\n${patch!.yaml}\nEND`,
          ...commands,
          'rm -r "$folder"',
        ].join('\n'),
        600_000,
      );
    }
    await evictInTurn(app, 'first');
    assert.equal(await app.sh(0, 'consul kv get kept'), 'yes');
  });
  await app.step('the patched cluster can start from nothing', async () => {
    await app.kubectl('delete', 'pods', '-l=app=app', '--now');
    await eventually(300_000, () => app.sh(2, 'consul kv put new yes'), 5_000);
  });
}
