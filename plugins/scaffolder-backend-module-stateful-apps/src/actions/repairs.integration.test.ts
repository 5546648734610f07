import { loadFixture, quorumLostInputs } from '@stateful-apps/engine/testUtils';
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

  it("logs the plan and each step, and runs as the task's user", async () => {
    rig.apps.views = [fixtureView('consul-no-volume')];
    rig.apps.repairs.inputs = [loadFixture('consul-no-volume')];
    await rig.run(RESTART, { ...ref, ordinal: 1, reason });
    expect(rig.lines).toEqual([
      'Plan to delete pod consul-1 to restart it:',
      '  ok      No rollout is in progress, and no marker of an operator, Argo CD or Flux was found.',
      '  ok      consul-0 is the leader.',
      '  ok      Consul keeps its quorum. Can tolerate 1 more server failure.',
      '  ok      Nothing was found that keeps a new server from starting or joining.',
      '  1. Delete pod consul-1.',
      '  2. Wait until all servers are voters.',
      'No data is lost.',
      'Cancelling this task cancels the operation, until its point of no return. Its page: https://backstage.example.com/stateful-apps/practice/course/consul?repair=run-1',
      '  1/2 Delete pod consul-1.',
      '      Seen.',
      '  2/2 Wait until all servers are voters.',
      '      Seen.',
      'consul-1 was restarted. All steps are done.',
    ]);
    expect(rig.apps.repairs.approvals).toEqual([
      {
        id: expect.any(String),
        request: { repair: 'restart-pod', ordinal: 1 },
        planId: 'read',
        expiresAt: expect.any(String),
        name: 'consul',
        reason,
      },
    ]);
    expect(rig.outputs.repairId).toBe('run-1');
    for (const { user } of rig.apps.calls) {
      expect(user).toMatchObject({ userEntityRef: 'user:default/anna' });
    }
  });

  it('changes nothing if quorum would be lost', async () => {
    rig.apps.views = [fixtureView('consul-ghost-peer')];
    rig.apps.repairs.inputs = [loadFixture('consul-ghost-peer')];
    await expect(
      rig.run(RESTART, { ...ref, ordinal: 1, reason }),
    ).rejects.toThrow(/was not changed: .*Quorum is lost/);
    expect(rig.apps.repairs.runs).toEqual([]);
  });

  it('shows the plan in a dry run, and resumes the same repair in a recovered task', async () => {
    rig.apps.views = [fixtureView('web-two-identities')];
    rig.apps.repairs.inputs = [loadFixture('web-two-identities')];
    const input = { ...ref, ordinal: 1, reason };
    await rig.run(RESTART, input, { isDryRun: true });
    expect(rig.log).toContain('1. Delete pod web-1.');
    expect(rig.apps.repairs.runs).toEqual([]);
    await rig.run(RESTART, input);
    await rig.run(RESTART, input);
    expect(rig.apps.repairs.runs).toHaveLength(1);
  });

  it('retries while the backend is unavailable, and fails if permission is denied', async () => {
    rig.apps.views = [fixtureView('consul-no-volume')];
    rig.apps.repairs.inputs = [loadFixture('consul-no-volume')];
    jest
      .spyOn(rig.apps, 'getRepair')
      .mockRejectedValueOnce(await backendError(503, 'It is starting.'))
      .mockRejectedValueOnce(await backendError(403, 'You may not read it.'));
    await expect(
      rig.run(RESTART, { ...ref, ordinal: 1, reason }),
    ).rejects.toThrow('Cannot follow operation run-1: You may not read it.');
    expect(rig.log).toContain('It is starting. Retrying.');
  });

  it('starts another repair if the task is retried after a stopped one', async () => {
    rig.apps.views = [fixtureView('consul-no-volume')];
    rig.apps.repairs.inputs = [loadFixture('consul-no-volume')];
    rig.apps.repairs.end = { state: 'stopped', why: 'A node was away.' };
    const input = { ...ref, ordinal: 1, reason };
    await expect(rig.run(RESTART, input)).rejects.toThrow(/A node was away/);
    rig.apps.repairs.end = { state: 'done', why: 'All steps are done.' };
    await rig.run(RESTART, input);
    expect(rig.outputs.repairId).toBe('run-2');
  });

  it('fails if the repair requires manual action', async () => {
    rig.apps.views = [fixtureView('consul-no-volume')];
    rig.apps.repairs.inputs = [loadFixture('consul-no-volume')];
    rig.apps.repairs.end = { state: 'needs-person', why: 'It took too long.' };
    await expect(
      rig.run(RESTART, { ...ref, ordinal: 1, reason }),
    ).rejects.toThrow(/requires manual action: It took too long/);
  });
});

describe('stateful-apps:consul:remove-peer', () => {
  const REMOVE = 'stateful-apps:consul:remove-peer';

  it('removes every stale peer', async () => {
    rig.apps.views = [fixtureView('consul-ghost-peer')];
    rig.apps.repairs.inputs = [loadFixture('consul-ghost-peer')];
    await rig.run(REMOVE, { ...ref, reason });
    expect(rig.outputs.removed).toEqual([GHOST]);
  });

  it('changes nothing without stale peers, and refuses a running server', async () => {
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

  it('waits until new servers are voters, and removes stale peers', async () => {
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

  it('times out, and reports what is missing', async () => {
    rig.apps.views = [fixtureView('consul-leave-cut-short')];
    await expect(
      rig.run(REJOIN, { ...ref, reason, timeoutSeconds: 30 }),
    ).rejects.toThrow(/Not all servers of .* are voters yet/);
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

  it('waits for prechecks and approval, follows the repair and outputs its report', async () => {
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
    expect(rig.log).toMatch(
      /Waiting for a precheck: Quorum has been lost for 0 s/,
    );
    expect(rig.log).toContain(
      'approve the plan: https://backstage.example.com/catalog/default/component/consul/stateful?app=course%2Fcommon-fixtures%2Fconsul&repair=quorum',
    );
    expect(rig.log).toMatch(/Data loss: The data of consul-0 is kept/);
    expect(rig.outputs).toMatchObject({ repaired: true, repairId: 'run-2' });
    expect(rig.outputs.report).toMatch(/^# Recover from quorum loss: /);
    // The action never approves the plan itself.
    expect(rig.apps.calls.map(({ name }) => name)).not.toContain(
      'approveRepair',
    );
  });

  describe('while the status reports a quorum loss and a server reports a leader', () => {
    beforeEach(() => {
      loseQuorum();
      rig.apps.repairs.inputs = [loadFixture('consul-no-volume')];
    });

    it('waits until the precheck agrees, and asks for approval', async () => {
      rig.apps.repairs.inputs.push(quorumLostInputs());
      rig.onSleep = () => {
        if (rig.apps.repairs.runs.length === 0) approve();
      };
      await rig.run(REPAIR, ref);
      expect(rig.log).toMatch(/not confirmed it yet.*approve the plan: /s);
      expect(rig.outputs.repaired).toBe(true);
    });

    it('repairs nothing if the status recovers', async () => {
      rig.onSleep = () => {
        rig.apps.views = [fixtureView('consul-no-volume')];
      };
      await rig.run(REPAIR, ref);
      expect(rig.log).toMatch(/not confirmed it yet.*No quorum repair is/s);
      expect(rig.outputs.repaired).toBe(false);
    });

    it('fails if they never agree', async () => {
      await expect(rig.run(REPAIR, ref)).rejects.toThrow(
        /have not confirmed it.*has not started/s,
      );
    });
  });

  it("links to the app's own page if it has no entity", async () => {
    loseQuorum();
    rig.apps.views = rig.apps.views.map(it => ({ ...it, entityRefs: [] }));
    rig.onSleep = () => {
      if (rig.apps.repairs.runs.length === 0) approve();
    };
    await rig.run(REPAIR, ref);
    expect(rig.log).toContain(
      'approve the plan: https://backstage.example.com/stateful-apps/course/common-fixtures/consul?repair=quorum',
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

  it('succeeds after a repair, and reports what remains to be verified', async () => {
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

  it('fails at once if repairs are disabled for everyone', async () => {
    loseQuorum();
    const off = 'Repairs are switched off.';
    rig.apps.repairs.off = { off, isOffForAll: true };
    await expect(rig.run(REPAIR, ref)).rejects.toThrow(
      /No user can approve the repair\. Repairs are switched off\..*https:.*repair=quorum/s,
    );
    expect(rig.now).toBe(0);
  });

  it("waits for another approver if only the task's user lacks permission", async () => {
    loseQuorum();
    const off = 'The permission does not cover it.';
    rig.apps.repairs.off = { off, isOffForAll: false };
    rig.onSleep = () => {
      if (rig.apps.repairs.runs.length === 0) approve();
    };
    await rig.run(REPAIR, ref);
    expect(rig.log).toContain(`You cannot approve it yourself. ${off}`);
    expect(rig.outputs.repaired).toBe(true);
  });

  it('gives up when nobody approves it', async () => {
    loseQuorum();
    await expect(
      rig.run(REPAIR, { ...ref, timeoutSeconds: 60 }),
    ).rejects.toThrow('The repair was not approved in time');
  });

  it('shows the plan and stops in a dry run', async () => {
    loseQuorum();
    await rig.run(REPAIR, ref, { isDryRun: true });
    expect(rig.lines.at(-1)).toBe('Dry run: nothing is repaired.');
    expect(rig.apps.repairs.runs).toEqual([]);
  });

  it('changes nothing if quorum is intact, whether or not repairs are enabled', async () => {
    rig.apps.views = [fixtureView('consul-healthy')];
    rig.apps.repairs.inputs = [loadFixture('consul-healthy')];
    for (const isOffForAll of [false, true]) {
      rig.apps.repairs.off = { isOffForAll };
      await rig.run(REPAIR, ref);
      expect(rig.outputs.repaired).toBe(false);
    }
  });
});
