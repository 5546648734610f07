import {
  ClusterForecastView,
  ForecastHarm,
  NodeSummary,
  NodesView,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { compareHarms } from '@stateful-apps/backstage-plugin-common/internal';
import assert from 'node:assert/strict';
import { CLUSTER } from '../backend/settings';
import { playStories } from '../change/appsChanged';
import { ChangedApp } from '../change/ChangedApp';
import { untilHealthy } from '../create/directCreation';
import { Run } from '../Run';
import { eventually } from '../settle';

/** A PodDisruptionBudget's refusal lasts, so a longer drain would show nothing more. */
const BLOCKED_DRAIN = '--timeout=30s';

/** What kubectl and Consul show of an app after a drain. */
async function observeHarm(app: ChangedApp): Promise<ForecastHarm> {
  const ready = Number(await app.field('.status.readyReplicas'));
  if (ready === 0) return 'down';
  if (ready === Number(await app.field('.spec.replicas'))) return 'none';
  const container = await app.field('.spec.template.spec.containers[0].name');
  if (container !== 'consul') return 'reduced-capacity';
  const ordinal = (await app.pods('.status.phase')).indexOf('Running');
  return eventually(60_000, () => app.sh(ordinal, 'consul kv put w 1')).then(
    () => 'reduced-capacity',
    () => 'quorum-lost',
  );
}

/** Drains a node, and requires that no app fares worse than the node's row and its replica's mark said. */
async function drainAsForecast(
  apps: ChangedApp[],
  node: string,
  isExpected: (row: NodeSummary) => boolean,
): Promise<string> {
  const [{ run }] = apps;
  const row = await eventually(
    90_000,
    async () => {
      const { items } = (await run.api.get(
        `/api/stateful-apps/nodes?cluster=${CLUSTER}`,
      )) as NodesView;
      const found = items.find(it => it.name === node)!;
      assert(isExpected(found), JSON.stringify(found));
      return found;
    },
    2_000,
  );
  const { isBlocked = false } = row.impact;
  const wasBlocked = await run.kubectl
    .run(
      [
        'drain',
        node,
        '--ignore-daemonsets',
        '--delete-emptydir-data',
        isBlocked ? BLOCKED_DRAIN : '--timeout=150s',
      ],
      { timeoutMs: 180_000 },
    )
    .then(
      () => false,
      error => {
        assert.match(error.message, /disruption budget/);
        return true;
      },
    );
  assert.equal(wasBlocked, isBlocked);

  const results = [`${node} said ${JSON.stringify(row.impact)}`];
  for (const app of apps) {
    const id = stringifyAppRef(app.ref);
    const own = row.replicas.find(it => it.app === id)?.impact;
    if (!own) continue;
    const harm = await observeHarm(app);
    const result = `${app.ref.name}: ${harm}, forecast ${JSON.stringify(own)}`;
    assert(compareHarms(harm, row.impact.harm) <= 0, result);
    // The pod that a PDB holds is unharmed; what the app lacks is from the earlier drain.
    const isHeld = own.isBlocked && harm === 'reduced-capacity';
    assert(isHeld || compareHarms(harm, own.harm) <= 0, result);
    results.push(result);
  }
  return results.join('; ');
}

/** Drains the node of a single nginx replica: first alone, then while a PDB holds a Consul server there. */
async function rowsMatchDrains(consul: ChangedApp): Promise<void> {
  const { run } = consul;
  const web = new ChangedApp(run, 'rows', 'web');
  const apps = [web, consul];
  const cordoned: string[] = [];
  const uncordon = async () => {
    for (const node of cordoned.splice(0))
      await run.kubectl.run(['uncordon', node]);
  };
  const drain = (node: string, isExpected: (row: NodeSummary) => boolean) => {
    cordoned.push(node);
    return drainAsForecast(apps, node, isExpected);
  };
  let webNode = '';
  try {
    await consul.step('a pinned single replica goes down', async () => {
      await web.create(web.nginx({ replicas: 1, volume: { type: 'claim' } }));
      [webNode] = await web.pods('.spec.nodeName');
      const result = await drain(webNode, it => it.impact?.harm === 'down');
      assert.equal(await observeHarm(web), 'down');
      await uncordon();
      return result;
    });
    await consul.step('a first drain costs Consul one server', async () => {
      await consul.create(
        consul.consul({
          preset: 'recommended',
          antiAffinity: { type: 'required' },
        }),
      );
      await consul.sh(0, 'consul kv put kept yes');
      const nodes = await consul.pods('.spec.nodeName');
      return drain(
        nodes.find(it => it !== webNode)!,
        it => it.impact?.harm === 'reduced-capacity',
      );
    });
    await consul.step('a blocked drain still takes nginx down', async () => {
      const result = await drain(
        webNode,
        ({ impact }) => impact?.harm === 'down' && impact.isBlocked === true,
      );
      assert.equal(await observeHarm(web), 'down');
      return result;
    });
    await consul.step('both recover once the nodes return', async () => {
      await uncordon();
      await eventually(180_000, async () => {
        for (const app of apps)
          await app.kubectl(
            'rollout',
            'status',
            `statefulset/${app.ref.name}`,
            '--timeout=20s',
          );
        assert.equal(await consul.sh(0, 'consul kv get kept'), 'yes');
      });
    });
  } finally {
    await uncordon();
  }
}

/** Reads the row of the second node while the first drain's pod is newly Pending, and drains that node too. */
async function secondDrainMatches(web: ChangedApp): Promise<void> {
  const { run } = web;
  const set = `statefulset/${web.ref.name}`;
  let nodes: string[] = [];
  try {
    await web.step('a first drain leaves one of two pods Pending', async () => {
      await web.create(web.nginx({ replicas: 1, volume: { type: 'claim' } }));
      // The PDB would block the second drain.
      await web.kubectl('delete', `pdb/${web.ref.name}`);
      nodes = await web.pods('.spec.nodeName');
      // The cordon sends the second replica to another node.
      await run.kubectl.run(['cordon', nodes[0]]);
      await web.kubectl('scale', set, '--replicas=2');
      await web.kubectl('rollout', 'status', set, '--timeout=100s');
      await untilHealthy(run, web.ref);
      nodes = await web.pods('.spec.nodeName');
      return drainAsForecast(
        [web],
        nodes[0],
        it => it.impact.harm === 'reduced-capacity',
      );
    });
    await web.step(
      'the next row says at once that the app goes down',
      async () => {
        const { gate, impact } = await eventually(
          20_000,
          async () => {
            const answer = (await run.api.post('/api/stateful-apps/forecast', {
              cluster: CLUSTER,
              type: 'drain-node',
              node: nodes[1],
            })) as ClusterForecastView;
            // Once the app no longer reads as recovering, the case is over.
            assert.equal(answer.items[0].state, 'healing');
            return answer;
          },
          500,
        );
        assert.deepEqual([impact.harm, gate?.decision], ['down', 'wait']);
        const result = await drainAsForecast(
          [web],
          nodes[1],
          it => it.impact.harm === 'down',
        );
        assert.equal(await observeHarm(web), 'down');
        return result;
      },
    );
  } finally {
    for (const node of nodes) await run.kubectl.run(['uncordon', node]);
    await web.kubectl(
      'delete',
      set,
      '--ignore-not-found',
      '--cascade=foreground',
    );
  }
}

/** Compares real drains with the rows of the Nodes page. */
export function drainsCompared(run: Run): Promise<void> {
  return playStories(run, 'drains', {
    // One story, because drains cannot overlap.
    rows: async consul => {
      await secondDrainMatches(new ChangedApp(consul.run, 'rows', 'pair'));
      await rowsMatchDrains(consul);
    },
  });
}
