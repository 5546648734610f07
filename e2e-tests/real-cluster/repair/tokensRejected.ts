import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { playStories } from '../change/appsChanged';
import { ChangedApp } from '../change/ChangedApp';
import { commandsIn, FOR_MANUAL_POD } from '../documented';
import { Run } from '../Run';
import { eventually } from '../settle';
import {
  createWithKeys,
  hasRecovered,
  inTerminal,
  kill,
  readSecret,
} from './securedApp';

const QUORUM = { repair: 'quorum' } as const;

/** Loses two PVCs and all pods. The survivor has no snapshot, so it returns without tokens. */
async function loseTokens(app: ChangedApp, input = {}): Promise<void> {
  await app.step('the survivor rejects a valid token', async () => {
    await createWithKeys(app, input);
    await app.kubectl(
      'delete',
      'pvc',
      'data-app-1',
      'data-app-2',
      '--wait=false',
    );
    await kill(app, [0, 1, 2]);
    const { verdict } = await eventually(
      240_000,
      async () => {
        const view = await app.run.api.app(app.ref);
        assert.deepEqual(
          view.identities.map(it => it.data),
          ['only-copy', 'empty', 'empty'],
        );
        assert.doesNotMatch(JSON.stringify(view), /revoked/);
        return view;
      },
      2_000,
    );
    await assert.rejects(app.sh(0, 'consul info'), /ACL not found/);
    assert.equal(verdict.reason, 'QuorumLost');
    return verdict.sentence;
  });
}

async function repairEnded(app: ChangedApp): Promise<string> {
  const { id } = await eventually(240_000, () => app.approve(QUORUM), 5_000);
  const { state, why } = await app.ended(id);
  return `${state}: ${why}`;
}

async function repaired(app: ChangedApp): Promise<void> {
  await loseTokens(app);
  await app.step('a missing or other node-id stops the repair', async () => {
    await app.sh(0, 'cd /consul/data; mv node-id kept');
    const missing = await repairEnded(app);
    assert.match(missing, /^stopped: .*node-id/);
    await app.sh(0, `printf ${randomUUID()} > /consul/data/node-id`);
    assert.match(await repairEnded(app), /^stopped: .*another server/);
    await app.sh(0, 'cd /consul/data; mv kept node-id');
    return missing;
  });
  await app.step('the repair recovers it in place', () => app.operate(QUORUM));
  await hasRecovered(app);
}

async function stillRejected(app: ChangedApp): Promise<void> {
  // The Secret is immutable, so running pods keep the valid token.
  const setToken = async (token: string) => {
    const secret = JSON.parse(
      await app.kubectl('get', 'secret/app-acl', '-o=json'),
    );
    const input = JSON.stringify({ ...secret, stringData: { token } });
    await app.run.kubectl.run(['replace', '--force', '-f', '-'], { input });
  };
  await loseTokens(app);
  await app.step('a wrong token leaves the data unverified', async () => {
    const token = await readSecret(app, 'acl', 'token');
    await setToken(randomUUID());
    // Without a leader, nothing shows when the gateway's cached token expires.
    await sleep(60_000);
    const result = await repairEnded(app);
    assert.match(result, /^done: .*still rejects.*data was not verified/);
    await eventually(60_000, async () => {
      const { verdict } = await app.run.api.app(app.ref);
      assert.match(verdict.sentence, /Secret \S+app-acl\. It is wrong/);
    });
    await setToken(token);
    const [, deferred] = /Run manually: (.*?) Consul has/.exec(result)!;
    return inTerminal(app, deferred);
  });
  await hasRecovered(app);
}

interface Manual {
  /** The commands below a heading, with their placeholders filled in. */
  section(heading: string, pod?: string): string;
  /** Runs commands after the manual's preparation. */
  follow(commands: string, pod?: string): Promise<string>;
}

async function openManual(app: ChangedApp): Promise<Manual> {
  const page = await readFile(join(app.run.checkout, 'docs/repair.md'), 'utf8');
  const section = (heading: string, pod = 'app-0') =>
    commandsIn(page.split(/^### /m).find(it => it.startsWith(heading))!)
      .replaceAll('<namespace>', app.ref.namespace)
      .replaceAll('<statefulset>', 'app')
      .replaceAll('<pod>', pod);
  // The manual replaces `in_pod` before its first use.
  const preparation = (pod?: string) =>
    section('Prepare', pod).replace(
      /^ *POD=/m,
      first => `${section('Commands with ACLs')}\n${first}`,
    );
  const follow = (commands: string, pod?: string) =>
    inTerminal(app, `${preparation(pod)}\n${commands}`);
  return { section, follow };
}

async function byManual(app: ChangedApp): Promise<void> {
  const { section, follow } = await openManual(app);
  await loseTokens(app);
  await app.step('the peers show the survivor without a token', async () => {
    const peersOf = (pod: string) =>
      inTerminal(app, section('If Consul rejects', pod));
    assert.match(await peersOf('app-0'), /:8300/);
    assert.match(await peersOf('app-1'), /\[\]/);
  });
  await app.step('a recovery token shows its log', async () => {
    const output = await follow(
      `echo ${randomUUID()} > recovery-token\n${section('Compare logs')}`,
    );
    assert.match(output, /last_log_index = [1-9]/);
  });
  await app.step("the manual's commands recover it", async () => {
    assert.match(
      await follow(section('Restart in place')),
      /node-id[^]*leader/,
    );
    return follow(section('Deregister former servers'));
  });
  await hasRecovered(app);
}

function loseUnstored(app: ChangedApp): Promise<void> {
  return app.step('two servers without volumes are lost', async () => {
    await createWithKeys(app, { preset: 'course' });
    await kill(app, [1, 2]);
  });
}

async function rebuiltByManual(app: ChangedApp): Promise<void> {
  const { section, follow } = await openManual(app);
  await loseUnstored(app);
  await app.step("the manual's commands rebuild the cluster", async () => {
    await app.rules(FOR_MANUAL_POD);
    const [image] = await app.pods('.spec.containers[0].image');
    const commands = `${section('Convert a data copy')}\n${section('Rebuild')}`
      .replace('<image>', image)
      .replace('<node name> <datacenter>', 'app-0 dc1')
      .replace('<other pods>', 'app-1 app-2');
    assert.match(await follow(commands), /state\.bin[^]*Restored snapshot/);
    return follow(section('Deregister former servers'));
  });
  await hasRecovered(app);
}

/** The survivor with the lower ordinal lacks the last write, which the recovery must keep. */
async function twoSurvivorsByManual(app: ChangedApp): Promise<void> {
  const { section, follow } = await openManual(app);
  const assertLate = async (ordinal: number) =>
    assert.equal(await app.sh(ordinal, 'consul kv get -stale late'), 'kept');
  await app.step('three of five servers are lost with their PVCs', async () => {
    await createWithKeys(app, { servers: 5 });
    await app.sh(0, 'kill -STOP $(pidof consul)');
    await eventually(120_000, () => app.sh(1, 'consul kv put late kept'));
    await eventually(60_000, () => assertLate(1));
    const claims = [2, 3, 4].map(it => `data-app-${it}`);
    await app.kubectl('delete', 'pvc', ...claims, '--wait=false');
    await kill(app, [2, 3, 4]);
    await app.sh(0, 'kill -CONT $(pidof consul)');
    await eventually(240_000, async () => {
      const { verdict } = await app.run.api.app(app.ref);
      assert.equal(verdict.reason, 'QuorumLost');
    });
  });
  await app.step("the manual's commands recover both survivors", async () => {
    const logs = [];
    for (const pod of ['app-0', 'app-1']) {
      const output = await follow('', pod);
      const [, index, term] =
        /last_log_index = (\d+)\s+last_log_term = (\d+)[^]*node-id/.exec(
          output,
        ) ?? assert.fail(output);
      logs.push({ pod, index: Number(index), term: Number(term) });
    }
    const [best, other] = logs.sort(
      (a, b) => b.term - a.term || b.index - a.index,
    );
    const commands = section('Restart several').replace(
      '<other surviving pods>',
      other.pod,
    );
    assert.match(
      await follow(commands, best.pod),
      /"non_voter":true[^]*leader/,
    );
    await follow(section('Deregister former servers'), best.pod);
    return JSON.stringify(logs);
  });
  await hasRecovered(app);
  await app.step('all five vote, and have the last write', async () => {
    const peers = await app.sh(0, 'consul operator raft list-peers');
    assert.equal(peers.match(/ true /g)?.length, 5, peers);
    for (const ordinal of [0, 1, 2, 3, 4]) await assertLate(ordinal);
  });
}

async function byPrintedCommands(app: ChangedApp): Promise<void> {
  await app.step("the plan's commands recover the cluster", async () => {
    const steps = await eventually(
      240_000,
      async () => {
        const plan = await app.plan(QUORUM);
        assert(!plan.refusedBy, JSON.stringify(plan.guards));
        return plan.steps;
      },
      3_000,
    );
    const at = steps.findIndex(it => it.action?.type === 'mend-catalog');
    const run = (from: number, to?: number, first = '') =>
      inTerminal(
        app,
        [first, ...steps.slice(from, to).flatMap(it => it.commands)].join('\n'),
      );
    // On a busy host, a new cluster can lose its first leader.
    for (const it of steps)
      if (it.action?.type === 'restore-snapshot')
        it.commands = [`until ${it.commands[0]}; do sleep 5; done`];
    await run(0, at);
    await assert.rejects(run(at, at + 1, 'CONSUL_HTTP_TOKEN=wrong'), /403/);
    const statuses = await run(at, at + 1, 'set -e');
    await run(at + 1);
    assert.match(await run(at, at + 1, 'set -e'), /^(409\s*)+$/);
    return statuses.replace(/\s+/g, ' ');
  });
  await hasRecovered(app);
}

/** Recovers Consul with TLS and ACLs from outages that remove its tokens. */
export function tokensRejected(run: Run): Promise<void> {
  return playStories(
    run,
    'tokens',
    {
      'no-tokens': repaired,
      manual: byManual,
      'manual-rebuild': rebuiltByManual,
      'manual-survivors': twoSurvivorsByManual,
      'still-rejected': stillRejected,
      'printed-in-place': async app => {
        await loseTokens(app, { image: 'hashicorp/consul:1.13.9' });
        await byPrintedCommands(app);
      },
      'printed-rebuild': async app => {
        await loseUnstored(app);
        await byPrintedCommands(app);
      },
    },
    // A backup would leave a snapshot, which has the tokens.
    { backedUp: [`${run.prefix}-printed-rebuild`] },
  );
}
