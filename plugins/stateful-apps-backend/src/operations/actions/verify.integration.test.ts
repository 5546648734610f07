import { RepairAction } from '@stateful-apps/backstage-plugin-common';
import { DetectedApp } from '@stateful-apps/backstage-plugin-common/internal';
import {
  GatewayError,
  NO_TOKEN,
  ServerCommand,
} from '@stateful-apps/backstage-plugin-node';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { approvedRun } from '../../__testUtils__/approvedRun';
import { RepairHarness } from '../../__testUtils__/RepairHarness';
import {
  inOrder,
  planOf,
  recoverInPlace,
} from '../../__testUtils__/repairPlans';
import { DatabaseRepairJournal } from '../journal/DatabaseRepairJournal';

jest.setTimeout(60_000);

/** What each server prints for `digest-records`, by its ordinal. */
type Printed = (ordinal: number) => string;

const ALIKE: Printed = () =>
  'nodes: 4 a\nservices: 4 b\nACL tokens:\nkeys and values: 7 c';

describe('the verification of a repair', () => {
  let rig: RepairHarness;

  afterEach(async () => {
    jest.restoreAllMocks();
    await rig.close();
  });

  /** The verify step, after it has ended. */
  async function verified(
    printed: Printed,
    change: Partial<DetectedApp> = {},
    exitCode = 0,
  ) {
    const inputs = quorumLostInputs();
    Object.assign(inputs.statefulSet.app, change);
    // The servers outrank the pod template, so the TLS-only case must report no ACLs.
    for (const probe of inputs.probes.values()) {
      Object.assign(probe, { config: { acl: !change.endpoint } });
    }
    rig = await RepairHarness.open(inputs);
    rig.gateway.answer = (command, pod) => {
      const answer = { exitCode: 0, stdout: '', stderr: '' };
      if (command === 'check-rights') return { ...answer, exitCode };
      return command === 'digest-records'
        ? { ...answer, stdout: printed(Number(pod.at(-1))) }
        : undefined;
    };
    rig.start();
    const run = await rig.ended(await rig.approve([{ type: 'verify' }]));
    const [{ outcome, notes }] = run.steps;
    return { state: run.state, outcome, told: notes.at(-1)?.text };
  }

  const ofRepair = () => rig.gateway.changes;

  it('reports what was compared and what could not be', async () => {
    expect(await verified(ALIKE)).toEqual({
      state: 'done',
      outcome: 'done',
      told: 'A test key was written and read through each of 3 servers, and all servers have the same nodes, services, and keys and values. Not compared, because Consul does not return them in full: ACL tokens.',
    });
    expect(ofRepair()).toEqual([
      'write-marker consul-0',
      'write-marker consul-1',
      'write-marker consul-2',
      'delete-marker consul-0',
    ]);
  });

  const consul = {
    ...{ acl: true, unread: [], container: 0, leavesOnTerminate: false },
    ...{ joins: [], leaderProbes: [] },
    env: { token: 'no', httpsAddress: 'no' } as const,
  };
  const endpoint = {
    container: 'consul',
    scheme: 'https',
    port: 8501,
  } as const;

  it.each<[string, Partial<DetectedApp>, RegExp]>([
    ['no token', { consul }, /^Not verified, because no repairToken is set: /],
    [
      'no token, and only the servers report ACLs',
      { consul: { ...consul, acl: undefined, unread: ['/consul/config'] } },
      /^Not verified, because no repairToken is set: /,
    ],
    ['no CA', { endpoint }, /^Not verified, because no ca is set for/],
  ])(
    'is left to an operator, and not reported as verified, if there is %s',
    async (_, change, words) => {
      expect(await verified(ALIKE, change, NO_TOKEN)).toEqual({
        state: 'done',
        outcome: 'unfinished',
        told: expect.stringMatching(words),
      });
      expect(ofRepair()).toEqual([]);
    },
  );

  it('passes with TLS and no ACLs if a CA is configured', async () => {
    expect(await verified(ALIKE, { endpoint })).toMatchObject({
      outcome: 'done',
      told: expect.stringContaining('all servers have the same nodes'),
    });
  });

  it('is unfinished if the token cannot read all keys', async () => {
    const { outcome, told } = await verified(
      () => 'nodes: 4 a\nkeys and values:',
    );
    expect(outcome).toBe('unfinished');
    expect(told).toMatch(/Not verified: .* cannot read all keys/);
  });

  it('is unfinished if the servers never report a common index', async () => {
    const apart: Printed = ordinal => `keys and values: ${ordinal} a`;
    expect(await verified(apart)).toMatchObject({
      outcome: 'unfinished',
      told: expect.stringMatching(
        /Not verified: whether consul-0 and consul-1 have the same keys and values/,
      ),
    });
    // Each server wrote once, however often they were compared.
    expect(ofRepair()).toHaveLength(4);
  });

  it('fails if the Raft logs have diverged, even in the catalog only', async () => {
    const grown: Printed = ordinal =>
      `nodes: 4 ${ordinal === 2 ? 'b' : 'a'}\nkeys and values: ${ordinal} a`;
    expect(await verified(grown)).toEqual({
      state: 'needs-person',
      outcome: 'failed',
      told: expect.stringMatching(
        /consul-0 and consul-2 have different nodes .* Raft logs have diverged/,
      ),
    });
    expect(ofRepair().at(-1)).toBe('delete-marker consul-0');
  });

  it('waits for a server that Raft reaches before gossip names the leader', async () => {
    rig = await RepairHarness.open(quorumLostInputs());
    rig.gateway.answer = (command, pod) => {
      const isTold = rig.clock.elapsed() > 100_000;
      if (isTold || command !== 'write-marker' || pod !== 'consul-2') {
        return undefined;
      }
      const stderr =
        'Error! Failed writing data: Unexpected response code: 500 (Raft leader not found in server lookup mapping)';
      return { exitCode: 1, stdout: '', stderr };
    };
    rig.start();
    const run = await rig.ended(await rig.approve([{ type: 'verify' }]));
    expect(run.state).toBe('done');
  });

  describe('after a recovery or restore', () => {
    const inputs = quorumLostInputs();
    const restore: RepairAction = { type: 'restore-snapshot', pod: 'consul-0' };

    beforeEach(async () => {
      rig = await RepairHarness.open(inputs);
    });

    /** Verifies a repair whose first step is done. */
    async function ended(id: string) {
      const found = 'It was done before.';
      rig.start({
        decide: run =>
          run.steps[0].outcome
            ? inOrder(run)
            : { move: 'pass', step: 0, found },
      });
      const { state, why, steps } = await rig.ended(id);
      return { state, why, told: steps[1].notes.map(({ text }) => text) };
    }

    it('fails if a server lacks the restored data', async () => {
      rig.gateway.answer = (command, pod) =>
        command === 'read-marker' && pod === 'consul-2'
          ? { exitCode: 1, stdout: '', stderr: 'Status 404' }
          : undefined;
      const id = await rig.approve([restore, { type: 'verify' }]);
      expect(await ended(id)).toMatchObject({
        state: 'needs-person',
        why: expect.stringMatching(
          /^Cannot confirm that consul-2 has the restored data/,
        ),
      });
      // Nothing is written to a cluster that an operator must inspect.
      expect(ofRepair()).toEqual([]);
    });

    /**
     * Makes the cluster store the repair's keys, including the restore marker.
     */
    function keepKeys(
      id: string,
      before: (command: ServerCommand, keys: Map<string, string>) => void,
    ) {
      const keys = new Map([['restored', id]]);
      const work = rig.gateway.run.bind(rig.gateway);
      rig.gateway.run = async (target, command) => {
        before(command, keys);
        const key = ('marker' in command && command.marker) || 'tried';
        if (command.command === 'write-marker') keys.set(key, command.value);
        if (command.command === 'delete-marker') keys.delete(key);
        return command.command === 'read-marker' &&
          command.value !== keys.get(key)
          ? { exitCode: 1, stdout: '', stderr: 'Another value.' }
          : work(target, command);
      };
      return keys;
    }

    it('fails if all servers restart empty during the comparison, although they agree', async () => {
      const id = await rig.approve([restore, { type: 'verify' }]);
      let isLost = false;
      keepKeys(id, ({ command }, keys) => {
        if (command !== 'write-marker' || isLost) return;
        isLost = true;
        keys.clear();
      });
      expect(await ended(id)).toMatchObject({
        state: 'needs-person',
        why: expect.stringMatching(
          /Cannot confirm that .* has the restored data/,
        ),
      });
      expect(isLost).toBe(true);
    });

    it('checks the restore marker again after an interruption', async () => {
      const id = await rig.approve([restore, { type: 'verify' }]);
      let isCut = true;
      keepKeys(id, ({ command }, keys) => {
        if (command === 'digest-records' && isCut) {
          throw new GatewayError('unreachable', 'The connection broke off.');
        }
        if (command !== 'delete-marker' || !isCut) return;
        isCut = false;
        keys.clear();
      });
      expect(await ended(id)).toMatchObject({ state: 'needs-person' });
    });

    it.each([
      ['before', undefined],
      ['after', 'restored'],
    ])(
      'does not require the marker if the database fails just %s it is deleted',
      async (_, marker) => {
        const id = await rig.approve([restore, { type: 'verify' }]);
        let isDown = false;
        const keys = keepKeys(id, command => {
          if (command.command !== 'delete-marker' || isDown) return;
          if (command.marker !== marker) return;
          isDown = true;
          jest
            .spyOn(DatabaseRepairJournal.prototype, 'writeStep')
            .mockRejectedValueOnce(new Error('The database restarts.'));
        });
        const { state, told } = await ended(id);
        expect({ state, isDown }).toEqual({ state: 'done', isDown: true });
        expect(told[0]).toBe('Every server has the restored data.');
        expect([...keys]).toEqual([]);
      },
    );

    it('fails if the log ends before that of the most up-to-date survivor', async () => {
      const [, recover] = recoverInPlace(inputs).actions;
      const plan = planOf(inputs, [recover, { type: 'verify' }]);
      const [best] = plan.survivors;
      plan.survivors = [{ ...best, lastIndex: best.lastIndex + 1 }];
      const { id } = await rig.journal.add(approvedRun(inputs, { plan }));
      expect(await ended(id)).toMatchObject({
        state: 'needs-person',
        why: expect.stringMatching(/^No server's Raft log reaches index 41,/),
      });
      // No unread peers.json remains, and nothing is written.
      expect(ofRepair()).toEqual([
        'unstage-peers consul-0',
        'unstage-peers consul-1',
      ]);
    });
  });
});
