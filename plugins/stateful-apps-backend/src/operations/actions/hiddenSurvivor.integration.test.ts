import { RepairAction } from '@stateful-apps/backstage-plugin-common';
import { hideServer, quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { approvedRun } from '../../__testUtils__/approvedRun';
import { RepairHarness } from '../../__testUtils__/RepairHarness';
import { pinOf, planOf } from '../../__testUtils__/repairPlans';
import { findMissingAclPermission } from '../clusterAccess';
import { requireFormerData } from './requireFormerData';
import { checkDeferredToken } from './servers';

jest.setTimeout(60_000);

describe('the repair of a survivor that cannot check tokens', () => {
  const inputs = hideServer(quorumLostInputs(), 1);
  const server = pinOf(inputs, 0);
  const WITH_TOKEN: RepairAction[] = [
    { type: 'mend-catalog', pod: server.pod, nodeIds: ['former'] },
    { type: 'verify' },
  ];
  let rig: RepairHarness;

  beforeEach(async () => {
    rig = await RepairHarness.open(inputs);
  });

  afterEach(() => rig.close());

  function hiddenPlan(actions: RepairAction[]) {
    const plan = planOf(inputs, actions);
    plan.survivors[0].isLogHidden = true;
    return plan;
  }

  async function ended(actions: RepairAction[], planFor = hiddenPlan) {
    rig.start();
    const plan = planFor(actions);
    return rig.ended((await rig.journal.add(approvedRun(inputs, { plan }))).id);
  }

  function refuseToken(stderr: string) {
    rig.gateway.answer = command =>
      command === 'check-rights'
        ? { exitCode: 1, stdout: '', stderr }
        : undefined;
  }

  it('is the only plan that is approved with a rejected token', async () => {
    refuseToken('ACL not found');
    const missing = plan =>
      findMissingAclPermission(rig.gateway, inputs.ref, inputs, {
        ...plan,
        strategy: 'restart-in-place',
      });
    expect(await missing(hiddenPlan(WITH_TOKEN))).toBeUndefined();
    expect(await missing(planOf(inputs, WITH_TOKEN))).toMatch(/was refused/);
  });

  it.each(['ACL not found', 'lacks node:write'])(
    'defers the steps that need the token: %s',
    async refusal => {
      refuseToken(refusal);
      const { steps } = await ended(WITH_TOKEN);
      expect(steps.map(it => it.outcome)).toEqual(['unfinished', 'unfinished']);
      expect(steps[1].notes.at(-1)?.text).toMatch(/The data was not verified/);
      expect(rig.gateway.changes).toEqual([]);
    },
  );

  it('accepts a token that works again, and checks only a deferred one', async () => {
    const check = (plan, stderr) =>
      checkDeferredToken(
        {
          run: approvedRun(inputs, { plan }),
          inputs: () => inputs,
          gateway: { run: async () => ({ stderr }) },
        },
        '',
      );
    await expect(check(hiddenPlan(WITH_TOKEN), '')).resolves.toBeUndefined();
    await expect(
      check(planOf(inputs, WITH_TOKEN), 'ACL not found'),
    ).resolves.toBeUndefined();
  });

  it("passes the node ID with an ordinary survivor's copy", async () => {
    const save = jest.spyOn(rig.gateway, 'save');
    await ended([{ type: 'save-data', servers: [server] }], it =>
      planOf(inputs, it),
    );
    expect(save.mock.calls[0][0].nodeId).toBe(server.nodeId);
  });

  it('does not take a new cluster for the survivor', async () => {
    const plan = hiddenPlan(WITH_TOKEN);
    Object.assign(plan.survivors[0], { lastIndex: 0, nodeId: 'gone' });
    await expect(
      requireFormerData({ run: { plan }, inputs: () => inputs }, []),
    ).rejects.toThrow('No server has the node ID');
  });

  it('compares the node-id file with the record, and never writes it', async () => {
    const save = jest.spyOn(rig.gateway, 'save');
    const { why } = await ended([
      { type: 'save-data', servers: [{ ...server, nodeId: 'recorded' }] },
    ]);
    expect(why).toMatch(
      /node-id is not recorded\. The server's data is unchanged\.$/,
    );
    expect(save.mock.calls[0][0].nodeId).toBeUndefined();
  });
});
