import {
  GuardResult,
  RepairRequest,
  UnconfirmedHost,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { appPath } from '../backend/appPath';
import { onAppPage } from '../backend/browser';
import { ChangedApp } from '../change/ChangedApp';
import { disturb } from '../cluster/disturb';
import { untilHealthy } from '../create/directCreation';
import { eventually } from '../settle';
import { deleteNodes, withHostsOff } from './hosts';

const QUORUM: RepairRequest = { repair: 'quorum' };
const KARPENTER = 'karpenter.sh/disrupted:NoSchedule';
const KEYS = 20;

const providerIdOf = (node: string) => `imitated:///zone-a/i-${node}`;

async function precheck(app: ChangedApp, name: string): Promise<GuardResult> {
  const { guards } = await app.plan(QUORUM);
  return guards.find(it => it.guard === name)!;
}

async function listedHosts(app: ChangedApp): Promise<UnconfirmedHost[]> {
  return (await precheck(app, 'LostServersFenced')).hosts ?? [];
}

function confirmation(hosts: UnconfirmedHost[]) {
  return {
    request: QUORUM,
    hosts: hosts.map(it => it.id),
    names: hosts.map(it => it.node),
  };
}

/** Waits until the plan lists exactly these nodes, each with its instance. */
function untilListed(app: ChangedApp, nodes: string[]) {
  return eventually(
    120_000,
    async () => {
      const hosts = await listedHosts(app);
      assert.deepEqual(
        hosts.map(it => [it.node, it.providerId]).sort(),
        nodes.map(it => [it, providerIdOf(it)]).sort(),
      );
      return hosts;
    },
    3_000,
  );
}

async function confirmInBrowser(app: ChangedApp, node: string): Promise<void> {
  await onAppPage(app.run, app.ref, async page => {
    await page.getByRole('button', { name: /^Review the repair/ }).click();
    const form = page.getByRole('form', { name: /hosts are off/ });
    await form.getByText(providerIdOf(node)).waitFor();
    await form.getByLabel(`Type ${node} `).fill(node);
    await form.getByRole('button').click();
    await form.getByText(providerIdOf(node)).waitFor({ state: 'detached' });
  });
}

/** Runs a command that the plugin printed, in a directory that is deleted afterwards. */
function follow({ run }: ChangedApp, command = ''): Promise<string> {
  return run.kubectl.script(
    `saved=$(mktemp -d); trap 'rm -r "$saved"' EXIT; cd "$saved"\n${command}`,
  );
}

/** A detour that follows the printed commands. The taint is gone before the repair, which needs none of them. */
async function survivorsNodeLeaves(app: ChangedApp, node: string) {
  const { api, kubectl } = app.run;
  await disturb(
    async () => {
      await kubectl.run(['taint', 'node', node, KARPENTER]);
      const { next } = await eventually(60_000, async () => {
        const { verdict } = await api.app(app.ref);
        assert.match(verdict.sentence, new RegExp(`^${node} is being removed`));
        return verdict;
      });
      const refusal = await precheck(app, 'NobodyElseActs');
      assert.equal(refusal.outcome, 'fail');
      assert.match(await follow(app, refusal.command), /node-id/);
      await follow(app, next?.command);
      await eventually(120_000, async () => {
        const { risks, guards } = await app.plan(QUORUM);
        assert.equal(
          risks?.[0].code,
          'NodeBeingRemoved',
          JSON.stringify(guards),
        );
      });
      await assert.rejects(app.approve(QUORUM, []), /NodeBeingRemoved/);
    },
    async () => {
      await kubectl.run(['taint', 'node', node, `${KARPENTER}-`]);
    },
  );
}

/** Two of three hosts lose power, and the cloud deletes their Nodes. The user recovers in Backstage. */
export async function nodesVanished(app: ChangedApp): Promise<void> {
  const { run } = app;
  let [survivor, lost]: [string, string[]] = ['', []];
  await app.step('three servers on emptyDirs, one on each node', async () => {
    await app.create(app.consul({ persistence: { type: 'emptyDir' } }));
    [survivor, ...lost] = await app.pods('.spec.nodeName');
    assert.equal(new Set([survivor, ...lost]).size, 3);
    for (const node of lost) {
      const spec = { providerID: providerIdOf(node) };
      await run.kubectl.run([
        'patch',
        'node',
        node,
        '-p',
        JSON.stringify({ spec }),
      ]);
    }
    await app.sh(
      0,
      `for i in $(seq ${KEYS}); do curl -sf -X PUT -d $i localhost:8500/v1/kv/kept/$i || exit; done`,
    );
  });
  if (lost.length !== 2) return;

  await withHostsOff(run, lost, async () => {
    await app.step('the plan lists both hosts, also once deleted', async () => {
      const [before] = await Promise.all([
        untilListed(app, lost),
        sleep(60_000),
      ]);
      await deleteNodes(run, lost);
      await eventually(30_000, async () =>
        assert.notDeepEqual(await untilListed(app, lost), before),
      );
      await assert.rejects(
        app.post('host-confirmations', confirmation(before)),
        /409/,
      );
      await assert.rejects(
        run.api.post(
          `${appPath(app.ref)}/host-confirmations`,
          confirmation(await listedHosts(app)),
        ),
        /403/,
      );
    });
    // A skip for lack of a browser must not end the story.
    await run.report.check('vanished: one host is confirmed in a browser', () =>
      confirmInBrowser(app, lost[0]),
    );
    await app.step('the rest is confirmed through the API', async () => {
      await app.post(
        'host-confirmations',
        confirmation(await listedHosts(app)),
      );
      await untilListed(app, []);
      return app.field('.metadata.annotations.stateful-apps\\.io/machines-off');
    });
    await app.step("a removal of the survivor's node is refused", async () => {
      await eventually(
        240_000,
        async () => {
          const { refusedBy, guards } = await app.plan(QUORUM);
          assert(!refusedBy, JSON.stringify(guards));
        },
        3_000,
      );
      await survivorsNodeLeaves(app, survivor);
    });
    await app.step('the quorum is repaired', () => app.operate(QUORUM));
  });
  await app.step(
    'every server has the data after the hosts return',
    async () => {
      await untilHealthy(run, app.ref);
      for (const ordinal of [0, 1, 2]) {
        const pairs = await app.sh(
          ordinal,
          'consul kv get -stale -recurse kept/',
        );
        assert.deepEqual(
          pairs.split('\n').sort(),
          Array.from(
            { length: KEYS },
            (_, i) => `kept/${i + 1}:${i + 1}`,
          ).sort(),
        );
      }
    },
  );
}
