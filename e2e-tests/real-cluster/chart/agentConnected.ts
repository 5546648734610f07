import assert from 'node:assert/strict';
import { ChangedApp } from '../change/ChangedApp';
import { IN_SCRATCH } from '../change/restores';
import { untilHealthy } from '../create/directCreation';
import { documentedCommands, FOR_MANUAL_POD } from '../documented';
import { eventually } from '../settle';

/** The manual's commands connect a client agent to a created app, and the app's view reports its failure. */
export async function agentConnected(app: ChangedApp): Promise<void> {
  const { run, ref } = app;
  await app.step("the manual's agent registers its service", async () => {
    await app.create(
      app.consul({
        tls: true,
        acls: true,
        gossipEncryption: true,
        extraConfig: { disable_update_check: true },
      }),
    );
    await app.rules(FOR_MANUAL_POD);
    const commands = await documentedCommands(
      run.checkout,
      'consul-access.md',
      'Connect a client agent',
    );
    const script = commands
      .replaceAll('registry', ref.name)
      .replaceAll('-n course', `-n ${ref.namespace}`);
    await run.kubectl.script([IN_SCRATCH, script].join('\n'), 300_000);
    await eventually(
      180_000,
      async () =>
        assert.match(await app.sh(0, 'consul catalog services'), /shop/),
      5_000,
    );
    assert.doesNotMatch(
      await app.kubectl('logs', 'shop'),
      /certificate required|bad certificate|blocked by ACLs|ACL not found/,
    );
  });
  await app.step('a frozen agent is failed, and the app healthy', async () => {
    await app.kubectl(
      'exec',
      'shop',
      '--',
      'sh',
      '-c',
      'kill -STOP $(pidof consul)',
    );
    await eventually(
      180_000,
      async () => {
        const { otherMembers } = await run.api.app(ref);
        assert.deepEqual(
          otherMembers.map(it => [it.role, it.gossip]),
          [['client', 'failed']],
        );
      },
      3_000,
    );
    return untilHealthy(run, ref);
  });
}
