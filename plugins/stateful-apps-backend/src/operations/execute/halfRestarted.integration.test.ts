import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { RepairHarness } from '../../__testUtils__/RepairHarness';
import { recoverInPlace } from '../../__testUtils__/repairPlans';

const inputs = quorumLostInputs();
const { peers, actions } = recoverInPlace(inputs);
const [, recover, verify] = actions;

jest.setTimeout(60_000);

describe('an in-place restart that misses one server', () => {
  let rig: RepairHarness;

  beforeEach(async () => {
    rig = await RepairHarness.open(inputs);
  });

  afterEach(async () => {
    await rig.close();
  });

  /**
   * Runs the repair while one server ignores restarts for as long as `isDeaf`
   * returns true.
   */
  async function repairWithout(pod: string, isDeaf: () => boolean) {
    rig.gateway.answer = (command, to) =>
      command === 'restart-server' && to === pod && isDeaf()
        ? { exitCode: 1, stdout: '', stderr: 'no such process' }
        : undefined;
    rig.start();
    const { state } = await rig.ended(await rig.approve([recover]));
    return { state, server: rig.gateway.servers.get(pod) };
  }

  it('removes peers.json from a server that follows without a restart', async () => {
    const { state, server } = await repairWithout('consul-1', () => true);
    expect(state).toBe('done');
    expect(server).toMatchObject({ starts: 1, staged: undefined });
    expect(rig.gateway.servers.get('consul-0')?.recovered).toEqual(peers);
  });

  it('continues without a server that then fails, and removes its peers.json at the end', async () => {
    const id = await rig.approve([recover, verify]);
    const work = rig.gateway.run.bind(rig.gateway);
    rig.gateway.run = async (target, command) => {
      const isTold = /^(restart|unstage)/.test(command.command);
      if (target.pod === 'consul-1' && isTold) {
        const run = await rig.journal.find(inputs.ref, id);
        if (!run?.steps[0].outcome) {
          throw new GatewayError('unreachable', 'Its node does not answer.');
        }
      }
      return work(target, command);
    };
    rig.start();
    const { state, steps } = await rig.ended(id);
    expect(state).toBe('done');
    expect(steps[0].notes.map(({ text }) => text)).toContain(
      'peers.json may still exist in consul-1. It is removed before the repair finishes. Error: Its node does not answer.',
    );
    expect(rig.gateway.servers.get('consul-1')).toMatchObject({
      starts: 1,
      staged: undefined,
    });
  });

  it('is retried for the most up-to-date server, which must become the leader', async () => {
    let attempts = 0;
    const { state, server } = await repairWithout('consul-0', () => {
      attempts += 1;
      return attempts < 3;
    });
    expect(state).toBe('done');
    expect(server).toMatchObject({ starts: 2, recovered: peers });
    const restarted = rig.gateway.changes.filter(it => /^restart/.test(it));
    expect(restarted).toEqual([
      'restart-server consul-1',
      'restart-server consul-0',
    ]);
  });
});
