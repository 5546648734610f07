import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { RepairHarness } from '../../__testUtils__/RepairHarness';
import { inOrder, recoverInPlace } from '../../__testUtils__/repairPlans';
import { DatabaseRepairJournal } from '../journal/DatabaseRepairJournal';
import { RepairDependencies } from './RepairDependencies';

const inputs = quorumLostInputs();
const { servers, actions } = recoverInPlace(inputs);
const [, recover] = actions;

const RESTARTED = [
  'stage-peers consul-0',
  'stage-peers consul-1',
  'restart-server consul-0',
  'restart-server consul-1',
];

jest.setTimeout(60_000);

describe('an in-place restart that the API server reports late', () => {
  let rig: RepairHarness;

  beforeEach(async () => {
    rig = await RepairHarness.open(inputs);
  });

  afterEach(async () => {
    jest.restoreAllMocks();
    await rig.close();
  });

  /**
   * Hides the state of the files for longer than the repair waits for a
   * restart.
   */
  function keepFilesUnseen() {
    rig.gateway.answer = command =>
      command === 'read-peers' && rig.clock.elapsed() < 80_000
        ? { exitCode: 1, stdout: '', stderr: 'The node does not answer.' }
        : undefined;
  }

  it('is detected by the missing peers.json', async () => {
    for (const { pod } of servers) rig.gateway.late.add(pod);
    rig.start();
    const { state } = await rig.ended(await rig.approve([recover]));
    expect(state).toBe('done');
    expect(rig.gateway.changes).toEqual(RESTARTED);
  });

  it('is not checked in a container that is exiting', async () => {
    for (const { pod } of servers) rig.gateway.late.add(pod);
    const first = new Map<string, number>();
    rig.gateway.answer = command => {
      if (!first.has(command)) first.set(command, rig.clock.elapsed());
      return undefined;
    };
    rig.start();
    const { state } = await rig.ended(await rig.approve([recover]));
    expect(state).toBe('done');
    const waitedMs = first.get('read-peers')! - first.get('restart-server')!;
    expect(waitedMs).toBeGreaterThan(1_000);
  });

  it('is not repeated for a server that may already be the leader', async () => {
    rig.gateway.late.add('consul-0');
    keepFilesUnseen();
    rig.start();
    const { state, steps } = await rig.ended(await rig.approve([recover]));
    expect(state).toBe('done');
    expect(steps[0].notes.map(({ text }) => text)).toContain(
      'Consul was not restarted in consul-0: The cause is unknown.',
    );
    expect(rig.gateway.changes).toEqual(RESTARTED);
  });

  it('is not mistaken for a restart that never happened', async () => {
    for (const { pod } of servers) rig.gateway.late.add(pod);
    keepFilesUnseen();
    let looks = 0;
    const decide: RepairDependencies['decide'] = run => {
      if (run.steps[0].outcome !== 'failed') return inOrder(run);
      looks += 1;
      return looks < 4
        ? { move: 'take-back', step: 0, why: 'It was not restarted.' }
        : { move: 'pass', step: 0, found: 'It has started again.' };
    };
    rig.start({ decide });
    const { state } = await rig.ended(await rig.approve([recover]));
    expect({ state, looks }).toEqual({ state: 'done', looks: 4 });
    expect(rig.gateway.changes).toEqual(RESTARTED);
  });

  it('is not assumed by a backend that resumes the removal of peers.json', async () => {
    const why = 'It cannot be restarted.';
    rig.gateway.answer = command =>
      command === 'restart-server'
        ? { exitCode: 1, stdout: '', stderr: 'no such process' }
        : undefined;
    const work = rig.gateway.run.bind(rig.gateway);
    let isUp = true;
    rig.gateway.run = async (target, command) => {
      const answer = await work(target, command);
      if (command.command === 'unstage-peers' && isUp) {
        isUp = false;
        jest
          .spyOn(DatabaseRepairJournal.prototype, 'writeStep')
          .mockRejectedValueOnce(new Error('The database restarts.'));
      }
      return answer;
    };
    const decide: RepairDependencies['decide'] = run => {
      const [{ outcome, startedAt }] = run.steps;
      return outcome === 'failed' && startedAt
        ? { move: 'take-back', step: 0, why }
        : inOrder(run);
    };
    rig.start({ decide });
    const run = await rig.ended(await rig.approve([recover]));
    expect({ ...run, isUp }).toMatchObject({
      ...{ state: 'stopped', why, isUp: false },
    });
    for (const { staged, starts } of rig.gateway.servers.values()) {
      expect({ staged, starts }).toEqual({ staged: undefined, starts: 1 });
    }
  });
});
