import { RepairAction } from '@stateful-apps/backstage-plugin-common';
import { lossOfRun } from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { FakeRepairGateway } from '../../__testUtils__/FakeRepairGateway';
import { KillableProcess } from '../../__testUtils__/KillableProcess';
import { RepairHarness } from '../../__testUtils__/RepairHarness';
import {
  pinOf,
  rebuildFrom,
  recoverInPlace,
} from '../../__testUtils__/repairPlans';
import { DatabaseRepairJournal } from '../journal/DatabaseRepairJournal';

const inputs = quorumLostInputs();
const { namespace } = inputs.ref;
const servers = [0, 1, 2].map(ordinal => pinOf(inputs, ordinal));
const [first, second] = servers;
const { peers, actions: IN_PLACE } = recoverInPlace(inputs);

const LEASE = `leases ${namespace}/consul-repair`;

const REBUILD = rebuildFrom(inputs);

jest.setTimeout(300_000);

describe('a running repair', () => {
  let rig: RepairHarness;
  let journal: DatabaseRepairJournal;
  let gateway: FakeRepairGateway;

  beforeEach(async () => {
    rig = await RepairHarness.open(inputs);
    ({ journal, gateway } = rig);
  });

  afterEach(async () => {
    jest.restoreAllMocks();
    await rig.close();
  });

  const start = (life?: KillableProcess) => rig.start({ life });
  const approve = (actions: RepairAction[]) => rig.approve(actions);
  const ended = (id: string) => rig.ended(id);
  const diesOrEnds = (
    { life }: ReturnType<RepairHarness['start']>,
    id: string,
  ) => rig.until(async () => life.isOver || (await rig.hasEnded(id)));

  it('saves first, gives all the same peers, and restarts them together', async () => {
    const { audited, told } = start();
    const id = await approve(IN_PLACE);
    const run = await ended(id);
    expect(run).toMatchObject({ state: 'done', why: 'All is done.' });
    for (const step of run.steps) {
      expect(step).toMatchObject({ outcome: 'done' });
      expect(step.notes.length).toBeGreaterThan(0);
    }
    expect(run.steps[0].notes[0].text).toMatch(
      /^Saved and read back: consul-0-data\.tar\.gz, 1 KiB, SHA-256 /,
    );
    expect(gateway.changes).toEqual([
      'stage-peers consul-0',
      'stage-peers consul-1',
      'restart-server consul-0',
      'restart-server consul-1',
      'write-marker consul-0',
      'write-marker consul-1',
      'write-marker consul-2',
      'delete-marker consul-0',
    ]);
    for (const { pod } of [first, second]) {
      expect(gateway.servers.get(pod)?.recovered).toEqual(peers);
    }
    expect(told).toMatchObject([{ reason: 'RepairDone', lane: 'action' }]);
    const about = { repair: id, fence: 1, initiator: 'user:default/anna' };
    expect(audited).toMatchObject([
      { ...about, actionType: 'save-data', step: 1, outcome: 'success' },
      { ...about, actionType: 'recover-peers', step: 2 },
      { ...about, actionType: 'verify', step: 3 },
      { ...about, actionType: 'end', state: 'done' },
    ]);
  });

  it("accepts Consul's refusal of a change that was already made", async () => {
    start();
    let asked = 0;
    gateway.answer = () => {
      asked += 1;
      if (asked === 1) throw new GatewayError('timeout', 'No answer in time.');
      const stderr = 'Unexpected: cannot transfer leadership to itself';
      return { exitCode: 1, stdout: '', stderr };
    };
    const id = await approve([
      { type: 'transfer-leader', server: first, toPod: second.pod },
    ]);
    expect(await ended(id)).toMatchObject({ state: 'done' });
    expect(asked).toBe(2);
  });

  it('verifies the copy, blocks clients, and restores the verified snapshot', async () => {
    start();
    const run = await ended(await approve(REBUILD));
    expect(run.state).toBe('done');
    expect(gateway.changes.map(it => it.split(' {')[0])).toEqual([
      'create pods consul-rescue',
      'load-data consul-rescue',
      'stage-peers consul-rescue',
      'write-marker consul-rescue',
      'patch services consul',
      'delete pods consul-1',
      'delete pods consul-2',
      'load-snapshot consul-0',
      'delete-node consul-0',
      'patch services consul',
      'delete pods consul-rescue',
    ]);
    const { spec } = gateway.objects.get(`services ${namespace}/consul`);
    expect(spec).toEqual({ selector: { app: 'consul' } });
  });

  it('reports client writes to the new cluster that the restore discards', async () => {
    gateway.keys = 3;
    start();
    const run = await ended(await approve(REBUILD));
    expect(run.state).toBe('done');
    expect(lossOfRun(run)).toContain(
      '3 keys were written to the new cluster before the restore, so they are lost.',
    );
  });

  it('does not restore again if only the response was lost', async () => {
    const load = gateway.load.bind(gateway);
    gateway.load = async (target, content, bytes) => {
      await load(target, content, bytes);
      if (content !== 'snapshot') return;
      throw new GatewayError('unreachable', 'The connection broke off.');
    };
    start();
    expect(await ended(await approve(REBUILD))).toMatchObject({
      state: 'done',
    });
    expect(gateway.servers.get('consul-0')?.restored).toBe(1);
  });

  it('removes every peers.json if one cannot be written', async () => {
    gateway.answer = (command, pod) =>
      command === 'stage-peers' && pod === 'consul-1'
        ? { exitCode: 1, stdout: '', stderr: 'raft/peers.info is missing' }
        : undefined;
    start();
    const run = await ended(await approve(IN_PLACE));
    expect(run.state).toBe('stopped');
    expect(run.why).toMatch(/peers\.info is missing.*peers\.json was removed/);
    for (const { staged, starts } of gateway.servers.values()) {
      expect({ staged, starts }).toEqual({ staged: undefined, starts: 1 });
    }
  });

  it('checks and continues after a broken connection with an unknown outcome', async () => {
    const restart = gateway.run.bind(gateway);
    let broken = 0;
    gateway.run = async (target, command) => {
      const answer = await restart(target, command);
      if (command.command !== 'restart-server') return answer;
      broken += 1;
      throw new GatewayError('unreachable', 'The connection broke off.');
    };
    start();
    const run = await ended(await approve(IN_PLACE));
    expect({ state: run.state, broken }).toEqual({ state: 'done', broken: 2 });
    expect(gateway.servers.get('consul-0')?.starts).toBe(2);
  });

  it('does not claim that no pod was deleted if an earlier attempt deleted one', async () => {
    const remove = gateway.deleteObject.bind(gateway);
    const failures = [
      undefined,
      new GatewayError('timeout', 'No answer.'),
      new GatewayError('unreadable', 'No cluster of this name.'),
      new GatewayError('forbidden', 'The right was taken away.'),
    ];
    gateway.deleteObject = async (ref, options) => {
      const failure = failures.shift();
      if (failure) throw failure;
      await remove(ref, options);
    };
    start();
    const run = await ended(await approve(REBUILD));
    expect(gateway.changes.filter(it => /^delete pods/.test(it))).toEqual([
      'delete pods consul-1',
    ]);
    // The point of no return has begun.
    expect(run).toMatchObject({
      state: 'needs-person',
      why: 'The right was taken away.',
    });
  });

  it('does not claim that no server was restarted if an earlier attempt may have restarted one', async () => {
    let isBroken = true;
    const run = gateway.run.bind(gateway);
    gateway.run = async (target, command) => {
      if (isBroken && command.command === 'unstage-peers') {
        isBroken = false;
        throw new GatewayError('unreachable', 'The connection broke off.');
      }
      return run(target, command);
    };
    gateway.answer = (command, pod) =>
      command === 'stage-peers' && pod === 'consul-1'
        ? { exitCode: 1, stdout: '', stderr: 'no space left' }
        : undefined;
    start();
    const { state, why } = await ended(await approve(IN_PLACE));
    expect({ state, why }).toEqual({
      state: 'needs-person',
      why: expect.stringMatching(
        /no space left.*unknown whether an earlier attempt restarted/,
      ),
    });
    for (const { staged } of gateway.servers.values()) {
      expect(staged).toBeUndefined();
    }
  });

  it('tolerates brief failures after the point of no return', async () => {
    const remove = gateway.deleteObject.bind(gateway);
    let faults = 0;
    gateway.deleteObject = async (ref, options) => {
      await remove(ref, options);
      if (ref.name !== 'consul-1') return;
      faults += 1;
      jest
        .spyOn(DatabaseRepairJournal.prototype, 'beat')
        .mockRejectedValueOnce(new Error('The database restarts.'));
    };
    const load = gateway.load.bind(gateway);
    gateway.load = async (target, content, bytes) => {
      if (content === 'snapshot' && faults === 1) {
        faults += 1;
        throw new GatewayError('invalid', 'No cluster leader');
      }
      await load(target, content, bytes);
    };
    gateway.answer = command => {
      if (command !== 'delete-node' || faults !== 2) return undefined;
      faults += 1;
      return { exitCode: 1, stdout: '', stderr: 'rpc error' };
    };
    start();
    const run = await ended(await approve(REBUILD));
    expect({ state: run.state, faults }).toEqual({ state: 'done', faults: 3 });
    expect(gateway.servers.get('consul-0')?.restored).toBe(1);
  });

  /** Replaces a pod with one that has the same name and data. */
  function replace(pod: string) {
    const key = `pods ${namespace}/${pod}`;
    const object = gateway.objects.get(key);
    const metadata = { ...object.metadata, uid: 'another' };
    gateway.objects.set(key, { ...object, metadata });
  }

  it('counts a server as restarted if its new pod has read peers.json', async () => {
    gateway.answer = (command, pod) => {
      if (command !== 'restart-server' || pod !== 'consul-0') return undefined;
      replace(pod);
      return { exitCode: 137, stdout: '', stderr: '' };
    };
    start();
    const run = await ended(await approve(IN_PLACE.slice(0, 2)));
    expect(run.state).toBe('done');
    expect(gateway.changes).toContain('restart-server consul-1');
  });

  it('writes no peers.json if a server was replaced before it got its file', async () => {
    replace('consul-1');
    start();
    const run = await ended(await approve(IN_PLACE.slice(1, 2)));
    expect(run).toMatchObject({
      state: 'stopped',
      why: expect.stringContaining('consul-1 was replaced'),
    });
    expect(gateway.changes).toEqual([]);
  });

  it('does not touch a replacement pod', async () => {
    replace('consul-1');
    start();
    const run = await ended(await approve(IN_PLACE));
    expect(run.steps[0].outcome).toBe('failed');
    expect(gateway.changes).toEqual([]);
  });

  it('stops before its next step when it is cancelled', async () => {
    const id = await approve(IN_PLACE);
    await journal.cancel(id);
    start();
    expect(await ended(id)).toMatchObject({ state: 'stopped' });
    expect(gateway.changes).toEqual([]);
  });

  it('waits while another Backstage instance repairs the app', async () => {
    const spec = { holderIdentity: 'somebody else', leaseTransitions: 7 };
    gateway.objects.set(LEASE, { metadata: { resourceVersion: '1' }, spec });
    start();
    const id = await approve(IN_PLACE);
    let beats = 0;
    const renew = setInterval(() => {
      beats += 1;
      const metadata = { resourceVersion: `renewed ${beats}` };
      gateway.objects.set(LEASE, { metadata, spec });
    }, 1);
    await rig.until(async () => {
      const run = await journal.find(inputs.ref, id);
      return /Another Backstage instance is repairing/.test(run?.why ?? '');
    });
    clearInterval(renew);
    expect(gateway.changes).toEqual([]);
    // Once that instance is gone, the repair takes a higher fencing token.
    expect((await ended(id)).state).toBe('done');
    expect(gateway.objects.get(LEASE).spec.leaseTransitions).toBe(8);
  });

  it.each<[string, RepairAction[]]>([
    ['restart in place', IN_PLACE],
    ['rebuild', REBUILD],
  ])(
    'resumes after a backend crash at any moment of a %s, and does nothing twice',
    async (_, actions) => {
      // A leader adds the other servers without a restart, so their files are
      // removed.
      const changed = () =>
        new Set(
          gateway.changes.map(it =>
            it.replace(/^unstage-peers/, 'restart-server'),
          ),
        );
      const whole = start();
      await ended(await approve(actions));
      const { calls } = whole.life;
      const changes = changed();
      await rig.stop(whole);
      for (let call = 1; call <= calls; call += 1) {
        gateway = rig.reset();
        const dying = start(new KillableProcess(call));
        const id = await approve(actions);
        await diesOrEnds(dying, id);
        const heir = start();
        const { state } = await ended(id);
        const touched = [...gateway.servers.values()];
        expect({
          call,
          state,
          changes: changed(),
          isRestartedTwice: touched.some(it => it.starts > 2),
          isRestoredTwice: touched.some(it => it.restored > 1),
        }).toEqual({
          call,
          state: 'done',
          changes,
          isRestartedTwice: false,
          isRestoredTwice: false,
        });
        await rig.stop(heir);
      }
    },
  );
});
