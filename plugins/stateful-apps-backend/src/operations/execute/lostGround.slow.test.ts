import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { RepairHarness } from '../../__testUtils__/RepairHarness';
import { inOrder, recoverInPlace } from '../../__testUtils__/repairPlans';
import { DatabaseRepairJournal } from '../journal/DatabaseRepairJournal';
import { RepairDependencies } from './RepairDependencies';

const inputs = quorumLostInputs();
const { servers, peers, actions } = recoverInPlace(inputs);
const LEASE = `leases ${inputs.ref.namespace}/consul-repair`;

jest.setTimeout(120_000);

describe('a repair', () => {
  let rig: RepairHarness;

  beforeEach(async () => {
    rig = await RepairHarness.open(inputs);
  });

  afterEach(async () => {
    jest.restoreAllMocks();
    await rig.close();
  });

  describe('whose prechecks fail after its point of no return was prepared', () => {
    const why = 'Another plan is right by now.';

    async function prepared(): Promise<string> {
      const id = await rig.approve(actions);
      const [seen] = await rig.journal.open();
      const hold = (await rig.journal.take(seen, 'one that died'))!;
      const startedAt = inputs.now;
      const done = { startedAt, endedAt: startedAt, outcome: 'done' as const };
      await rig.journal.writeStep(hold, 0, { ...done, notes: [] });
      await rig.journal.writeStep(hold, 1, { startedAt, notes: [] });
      await rig.journal.release(hold);
      for (const { pod } of servers) {
        rig.gateway.servers.get(pod)!.staged = peers;
      }
      return id;
    }

    const decide: RepairDependencies['decide'] = run =>
      run.steps[1].outcome ? inOrder(run) : { move: 'take-back', step: 1, why };

    it('leaves no peers.json behind', async () => {
      const id = await prepared();
      rig.start({ decide });
      const run = await rig.ended(id);
      expect(run).toMatchObject({ state: 'stopped', why });
      expect(run.steps[1].startedAt).toBeUndefined();
      for (const { staged, starts } of rig.gateway.servers.values()) {
        expect({ staged, starts }).toEqual({ staged: undefined, starts: 1 });
      }
    });

    it('reports a remaining peers.json and how to remove it', async () => {
      rig.gateway.answer = (command, pod) =>
        command === 'unstage-peers' && pod === 'consul-1'
          ? { exitCode: 1, stdout: '', stderr: 'Read-only file system' }
          : undefined;
      const id = await prepared();
      rig.start({ decide });
      const run = await rig.ended(id);
      expect(run.state).toBe('needs-person');
      expect(run.why).toContain(why);
      expect(run.why).toMatch(
        /consul-1.*Read-only.* exec consul-1 -c \S+ -- rm -f \/consul\/data\/raft\/peers\.json$/,
      );
      expect(run.why).not.toContain('consul-0');
    });
  });

  it('does not count the time before its app disappeared', async () => {
    let isSeen = true;
    const worked = { seen: 0, unseen: 0 };
    rig.start({
      isSeen: () => isSeen,
      decide: (_, seen, workedMs) => {
        worked[seen ? 'seen' : 'unseen'] = workedMs;
        return { move: 'wait', step: 0, why: 'It waits.' };
      },
    });
    await rig.approve(actions);
    await rig.until(() => worked.seen > 60_000);
    isSeen = false;
    await rig.until(() => worked.unseen > 0);
    expect(worked.unseen).toBeLessThan(10_000);
  });

  /** Starts a repair whose first command runs until it is aborted. */
  async function atWork(): Promise<{ id: string; signal: AbortSignal }> {
    let signal: AbortSignal | undefined;
    const work = rig.gateway.run.bind(rig.gateway);
    rig.gateway.run = async (target, command, options?: any) => {
      if (signal) return work(target, command);
      signal = options.signal as AbortSignal;
      return new Promise((_, reject) => {
        signal!.addEventListener('abort', () => reject(signal!.reason));
      });
    };
    rig.start();
    const id = await rig.approve(actions);
    await rig.until(() => signal !== undefined);
    return { id, signal: signal! };
  }

  /** Advances time until the command is aborted. */
  async function brokenOff(signal: AbortSignal, seconds: number) {
    for (let passed = 0; passed < seconds && !signal.aborted; passed += 1) {
      await rig.clock.advance(1_000);
      await new Promise(resolve => setTimeout(resolve, 10));
    }
    expect(signal.aborted).toBe(true);
  }

  it('aborts its work before a takeover if the database hangs', async () => {
    const { id, signal } = await atWork();
    let breakDown: (error: Error) => void = () => {};
    const hanging = new Promise<void>((_, reject) => {
      breakDown = reject;
    });
    const beat = jest
      .spyOn(DatabaseRepairJournal.prototype, 'beat')
      .mockReturnValue(hanging);
    await brokenOff(signal, 14);
    expect(beat).toHaveBeenCalled();
    const restarts = rig.gateway.changes.filter(it => /^restart/.test(it));
    expect(restarts).toEqual([]);
    breakDown(new Error('The connection was closed.'));
    beat.mockRestore();
    expect((await rig.ended(id)).state).toBe('done');
  });

  it.each<[string, () => void]>([
    [
      'is taken by another Backstage',
      () => {
        const metadata = { resourceVersion: 'theirs' };
        const spec = { holderIdentity: 'somebody else', leaseTransitions: 9 };
        rig.gateway.objects.set(LEASE, { metadata, spec });
      },
    ],
    [
      'cannot be renewed',
      () => {
        const patch = rig.gateway.patchObject.bind(rig.gateway);
        jest
          .spyOn(rig.gateway, 'patchObject')
          .mockImplementation((ref, change) =>
            ref.resource === 'leases'
              ? Promise.reject(new GatewayError('unreachable', 'No answer.'))
              : patch(ref, change),
          );
      },
    ],
  ])('aborts its work when its Lease %s', async (_, lose) => {
    const { id, signal } = await atWork();
    lose();
    const lease = structuredClone(rig.gateway.objects.get(LEASE));
    await brokenOff(signal, 45);
    expect(rig.gateway.objects.get(LEASE)).toEqual(lease);
    const restarts = rig.gateway.changes.filter(it => /^restart/.test(it));
    expect(restarts).toEqual([]);
    jest.restoreAllMocks();
    rig.gateway.objects.delete(LEASE);
    expect((await rig.ended(id)).state).toBe('done');
  });
});
