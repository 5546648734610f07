import {
  loadFixture,
  quorumLostInputs,
} from '@stateful-apps/backstage-plugin-common/testUtils';
import { ActionHarness } from '../__testUtils__/ActionHarness';
import { backendError } from '../__testUtils__/backendError';
import { fixtureView } from '../__testUtils__/fixtureView';

const ref = { cluster: 'practice', namespace: 'course', name: 'consul' };
const reason = 'The course goes on at two.';
const GHOST = 'ba0b6297-5080-582b-e070-916700525ef2';

let rig: ActionHarness;

beforeEach(() => {
  rig = new ActionHarness();
  rig.apps.members = { pod: 'consul-0', text: 'Node  Address\n' };
});

describe('stateful-apps:pod:restart', () => {
  const RESTART = 'stateful-apps:pod:restart';

  it('tells the plan and each step, in the name of whoever started the task', async () => {
    rig.apps.views = [fixtureView('consul-no-volume')];
    rig.apps.repairs.inputs = [loadFixture('consul-no-volume')];
    await rig.run(RESTART, { ...ref, ordinal: 1, reason });
    expect(rig.lines).toEqual([
      'Plan to restart consul-1:',
      '  ok      No roll-out is under way, and no marker of an operator, Argo CD or Flux was found.',
      '  ok      consul-0 leads.',
      '  ok      Writes go on all the time. Can lose 1 more server.',
      '  1. Delete consul-1.',
      '  2. Wait until all servers vote again.',
      'Nothing is lost.',
      '  1/2 Delete consul-1.',
      '      Seen.',
      '  2/2 Wait until all servers vote again.',
      '      Seen.',
      'consul-1 was restarted. All steps are done.',
    ]);
    expect(rig.apps.repairs.approvals).toEqual([
      {
        request: { repair: 'restart-pod', ordinal: 1 },
        planId: 'read',
        expiresAt: expect.any(String),
        name: 'consul',
        acceptsLoss: true,
        reason,
      },
    ]);
    expect(rig.outputs.repairId).toBe('run-1');
    for (const { user } of rig.apps.calls) {
      expect(user).toMatchObject({ userEntityRef: 'user:default/anna' });
    }
  });

  it('does nothing where the quorum would go', async () => {
    rig.apps.views = [fixtureView('consul-ghost-peer')];
    rig.apps.repairs.inputs = [loadFixture('consul-ghost-peer')];
    await expect(
      rig.run(RESTART, { ...ref, ordinal: 1, reason }),
    ).rejects.toThrow(/stays as it is: .*The quorum is lost/);
    expect(rig.apps.repairs.runs).toEqual([]);
  });

  it('shows the plan in a dry run, and goes on with the same repair in a recovered task', async () => {
    rig.apps.views = [fixtureView('web-two-identities')];
    rig.apps.repairs.inputs = [loadFixture('web-two-identities')];
    const input = { ...ref, ordinal: 1, reason };
    await rig.run(RESTART, input, { isDryRun: true });
    expect(rig.log).toContain('1. Delete web-1.');
    expect(rig.apps.repairs.runs).toEqual([]);
    await rig.run(RESTART, input);
    await rig.run(RESTART, input);
    expect(rig.apps.repairs.runs).toHaveLength(1);
  });

  it('ends what it began when the task is cancelled', async () => {
    rig.apps.views = [fixtureView('consul-no-volume')];
    rig.apps.repairs.inputs = [loadFixture('consul-no-volume')];
    const abort = new AbortController();
    rig.onSleep = () => abort.abort(new Error('The task was cancelled'));
    await expect(
      rig.run(
        RESTART,
        { ...ref, ordinal: 1, reason },
        { signal: abort.signal },
      ),
    ).rejects.toThrow('The task was cancelled');
    expect(rig.apps.repairs.runs[0]).toMatchObject({ state: 'stopped' });
  });

  it('looks again where the backend is away, and ends where it may not look', async () => {
    rig.apps.views = [fixtureView('consul-no-volume')];
    rig.apps.repairs.inputs = [loadFixture('consul-no-volume')];
    jest
      .spyOn(rig.apps, 'getRepair')
      .mockRejectedValueOnce(await backendError(503, 'It is starting.'))
      .mockRejectedValueOnce(await backendError(403, 'You may not read it.'));
    await expect(
      rig.run(RESTART, { ...ref, ordinal: 1, reason }),
    ).rejects.toThrow('Repair run-1 cannot be followed: You may not read it.');
    expect(rig.log).toContain('It is starting. Asking again.');
  });

  it('begins another in a task that is tried again after one that ended early', async () => {
    rig.apps.views = [fixtureView('consul-no-volume')];
    rig.apps.repairs.inputs = [loadFixture('consul-no-volume')];
    rig.apps.repairs.end = { state: 'stopped', why: 'A node was away.' };
    const input = { ...ref, ordinal: 1, reason };
    await expect(rig.run(RESTART, input)).rejects.toThrow(/A node was away/);
    rig.apps.repairs.end = { state: 'done', why: 'All steps are done.' };
    await rig.run(RESTART, input);
    expect(rig.outputs.repairId).toBe('run-2');
  });

  it('fails where a person has to go on', async () => {
    rig.apps.views = [fixtureView('consul-no-volume')];
    rig.apps.repairs.inputs = [loadFixture('consul-no-volume')];
    rig.apps.repairs.end = { state: 'needs-person', why: 'It took too long.' };
    await expect(
      rig.run(RESTART, { ...ref, ordinal: 1, reason }),
    ).rejects.toThrow(/a person has to go on: It took too long/);
  });
});

describe('stateful-apps:consul:remove-peer', () => {
  const REMOVE = 'stateful-apps:consul:remove-peer';

  it('takes every voter out that exists no more', async () => {
    rig.apps.views = [fixtureView('consul-ghost-peer')];
    rig.apps.repairs.inputs = [loadFixture('consul-ghost-peer')];
    await rig.run(REMOVE, { ...ref, reason });
    expect(rig.outputs.removed).toEqual([GHOST]);
  });

  it('changes nothing where all are there, and refuses one that runs', async () => {
    rig.apps.views = [fixtureView('consul-healthy')];
    rig.apps.repairs.inputs = [loadFixture('consul-healthy')];
    await rig.run(REMOVE, { ...ref, reason });
    expect(rig.outputs.removed).toEqual([]);
    const { nodeId } = fixtureView('consul-healthy').identities[1].member!;
    await expect(
      rig.run(REMOVE, { ...ref, reason, nodeId: nodeId! }),
    ).rejects.toThrow('is alive');
  });
});

describe('stateful-apps:consul:rejoin', () => {
  const REJOIN = 'stateful-apps:consul:rejoin';

  it('follows new servers until they vote, and removes what is in their way', async () => {
    rig.apps.views = [
      fixtureView('consul-leave-cut-short'),
      fixtureView('consul-ghost-peer'),
      fixtureView('consul-no-volume'),
    ];
    rig.apps.repairs.inputs = [loadFixture('consul-ghost-peer')];
    await rig.run(REJOIN, { ...ref, reason });
    expect(rig.outputs.removed).toEqual([GHOST]);
    expect(rig.log).toMatch(/cut-1 {2}not yet a voter: /);
    expect(rig.lines.at(-1)).toBe('  Node  Address');
  });

  it('gives up in time, and says what is missing', async () => {
    rig.apps.views = [fixtureView('consul-leave-cut-short')];
    await expect(
      rig.run(REJOIN, { ...ref, reason, timeoutSeconds: 30 }),
    ).rejects.toThrow(/Not all servers of .* vote yet/);
    expect(rig.now).toBe(30_000);
  });
});

describe('stateful-apps:consul:repair', () => {
  const REPAIR = 'stateful-apps:consul:repair';

  function loseQuorum() {
    const view = fixtureView('consul-quorum-lost-survivor-has-data');
    rig.apps.views = [{ ...view, entityRefs: ['component:default/consul'] }];
    rig.apps.repairs.inputs = [
      loadFixture('consul-quorum-lost-survivor-has-data'),
      quorumLostInputs(),
    ];
  }

  function approve() {
    rig.apps.repairs.approve({
      request: { repair: 'quorum' },
      planId: 'read',
      expiresAt: '2100-01-01T00:00:00Z',
      name: 'consul',
      acceptsLoss: true,
      reason,
    });
  }

  it('waits for the proofs and for a person, follows the repair and ends with its report', async () => {
    loseQuorum();
    approve();
    const [former] = rig.apps.repairs.runs;
    former.state = 'done';
    rig.apps.repairs.inputs.unshift(
      loadFixture('consul-quorum-lost-survivor-has-data'),
    );
    let waits = 0;
    rig.onSleep = () => {
      waits += 1;
      if (waits === 4) approve();
    };
    await rig.run(REPAIR, ref);
    expect(rig.log).toMatch(/Not certain yet: The quorum is seen lost for 0 s/);
    expect(rig.log).toContain(
      'approve it: https://backstage.example.com/catalog/default/component/consul/stateful?app=course%2Fcommon-fixtures%2Fconsul&repair=quorum',
    );
    expect(rig.log).toMatch(/What is lost: consul-0 has everything up to/);
    expect(rig.outputs).toMatchObject({ repaired: true, repairId: 'run-2' });
    expect(rig.outputs.report).toMatch(/^# Repair of/);
    // Only the person on the page has consented.
    expect(rig.apps.calls.map(({ name }) => name)).not.toContain(
      'approveRepair',
    );
  });

  it('has the link to the page of an app that no entity claims', async () => {
    loseQuorum();
    rig.apps.views = rig.apps.views.map(it => ({ ...it, entityRefs: [] }));
    rig.onSleep = () => {
      if (rig.apps.repairs.runs.length === 0) approve();
    };
    await rig.run(REPAIR, ref);
    expect(rig.log).toContain(
      'approve it: https://backstage.example.com/stateful-apps/course/common-fixtures/consul?repair=quorum',
    );
  });

  it('waits for another approval when it is tried again', async () => {
    loseQuorum();
    rig.apps.repairs.end = { state: 'stopped', why: 'A node came back.' };
    rig.onSleep = () => {
      if (rig.apps.repairs.runs.length === 0) approve();
    };
    await expect(rig.run(REPAIR, ref)).rejects.toThrow(/A node came back/);
    rig.apps.repairs.end = { state: 'done', why: 'All steps are done.' };
    rig.onSleep = () => {
      if (rig.apps.repairs.runs.length === 1) approve();
    };
    await rig.run(REPAIR, ref);
    expect(rig.outputs.repairId).toBe('run-2');
  });

  it('does not fail after a good repair, and tells what is left to be verified', async () => {
    loseQuorum();
    const why = 'Not verified, as no repairToken is set. By hand: consul kv';
    rig.apps.repairs.end = { state: 'done', why };
    rig.onSleep = () => {
      if (rig.apps.repairs.runs.length === 0) approve();
    };
    await rig.run(REPAIR, ref);
    expect(rig.lines.at(-1)).toContain(why);
    expect(rig.outputs.report).toContain('Not verified, as no repairToken');
  });

  it('ends at once where repairs are off, as nobody can approve it', async () => {
    loseQuorum();
    const off = 'Repairs are switched off.';
    rig.apps.repairs.off = { off, isOffForAll: true };
    await expect(rig.run(REPAIR, ref)).rejects.toThrow(
      /nobody can approve its repair\. Repairs are switched off\. The plan: https:.*repair=quorum/,
    );
    expect(rig.now).toBe(0);
  });

  it('waits for somebody else where only its user may not approve it', async () => {
    loseQuorum();
    const off = 'The permission does not cover it.';
    rig.apps.repairs.off = { off, isOffForAll: false };
    rig.onSleep = () => {
      if (rig.apps.repairs.runs.length === 0) approve();
    };
    await rig.run(REPAIR, ref);
    expect(rig.log).toContain(`You cannot approve it yourself: ${off}`);
    expect(rig.outputs.repaired).toBe(true);
  });

  it('gives up when nobody approves it', async () => {
    loseQuorum();
    await expect(
      rig.run(REPAIR, { ...ref, timeoutSeconds: 60 }),
    ).rejects.toThrow('Nobody approved the repair in time');
  });

  it('shows the plan and stops in a dry run', async () => {
    loseQuorum();
    await rig.run(REPAIR, ref, { isDryRun: true });
    expect(rig.lines.at(-1)).toBe('A dry run ends here.');
    expect(rig.apps.repairs.runs).toEqual([]);
  });

  it('changes nothing where the quorum is there, with repairs on or off', async () => {
    rig.apps.views = [fixtureView('consul-healthy')];
    rig.apps.repairs.inputs = [loadFixture('consul-healthy')];
    for (const isOffForAll of [false, true]) {
      rig.apps.repairs.off = { isOffForAll };
      await rig.run(REPAIR, ref);
      expect(rig.outputs.repaired).toBe(false);
    }
  });
});
