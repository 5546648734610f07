import { RepairAction } from '@stateful-apps/backstage-plugin-common';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { RepairHarness } from '../../__testUtils__/RepairHarness';
import { pinOf } from '../../__testUtils__/repairPlans';

const inputs = quorumLostInputs();
const server = pinOf(inputs, 0);
const ACTIONS: RepairAction[] = [
  { type: 'save-snapshot', server },
  { type: 'delete-claim', claim: 'data-consul-1', claimUid: 'claim' },
];

const PEERS_CHANGED = new GatewayError(
  'invalid',
  'Error saving snapshot: Unexpected response code: 500 (Raft error when taking snapshot: cannot take snapshot now, wait until the configuration entry at 9 has been applied (have applied 8))',
);

jest.setTimeout(60_000);

describe('deleting the data of a server', () => {
  let rig: RepairHarness;

  beforeEach(async () => {
    rig = await RepairHarness.open(inputs);
    const { namespace: at } = inputs.ref;
    rig.gateway.objects.set(`persistentvolumeclaims ${at}/data-consul-1`, {
      metadata: { name: 'data-consul-1', uid: 'claim' },
    });
  });

  afterEach(() => rig.close());

  /** The result of the step that saves the data, and what was changed. */
  async function ended() {
    rig.start();
    const run = await rig.ended(await rig.approve(ACTIONS));
    const [{ outcome, notes }] = run.steps;
    const told = notes.map(({ text }) => text);
    return { outcome, told, changes: rig.gateway.changes };
  }

  /** Makes the snapshot request fail with this error. */
  function refuse(error: Error, forMs = Infinity) {
    const save = rig.gateway.save.bind(rig.gateway);
    rig.gateway.save = async function* refusing(target, content) {
      if (content === 'snapshot' && rig.clock.elapsed() < forMs) throw error;
      yield* save(target, content);
    };
  }

  it('proceeds once a snapshot is saved and verified', async () => {
    expect(await ended()).toEqual({
      outcome: 'done',
      told: [
        expect.stringMatching(/^Saved and read back: consul-0\.snap, /),
        expect.stringMatching(/^Saved a snapshot of all data in /),
      ],
      changes: ['delete persistentvolumeclaims data-consul-1'],
    });
  });

  it("copies another server's data first if a snapshot requires a token", async () => {
    refuse(new GatewayError('invalid', 'Permission denied'));
    expect(await ended()).toMatchObject({
      outcome: 'done',
      told: [
        'Consul refused to take a snapshot: Permission denied',
        expect.stringMatching(/^Saved and read back: consul-0-data\.tar\.gz, /),
        expect.stringMatching(/^Saved the data of consul-0 in /),
      ],
    });
  });

  it('waits a minute for a snapshot after a peer change', async () => {
    refuse(PEERS_CHANGED, 62_000);
    expect((await ended()).told).toEqual([
      expect.stringMatching(/^Waiting for Consul/),
      expect.stringMatching(/^Saved and read back: consul-0\.snap, /),
      expect.stringMatching(/^Saved a snapshot/),
    ]);
  });

  it('stops, and copies no files, if that refusal lasts', async () => {
    refuse(PEERS_CHANGED);
    expect(await ended()).toEqual({
      outcome: 'failed',
      told: [
        expect.stringMatching(/^Waiting for Consul/),
        expect.stringMatching(/^Consul still takes no snapshot/),
      ],
      changes: [],
    });
  });

  it('does not proceed if nothing can be saved', async () => {
    refuse(new GatewayError('forbidden', 'The right was taken away.'));
    expect(await ended()).toEqual({
      outcome: 'failed',
      told: ['The right was taken away.'],
      changes: [],
    });
  });
});
