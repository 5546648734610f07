import { RepairDriver } from '../../__testUtils__/RepairDriver';
import { RepairGatewayClient } from '../../gateway/RepairGatewayClient';

jest.setTimeout(240_000);

let stage;
beforeAll(async () => {
  stage = await RepairDriver.start('claim');
});
afterAll(() => stage.stop());

const uids = async () => (await stage.pods()).map(it => it.metadata.uid);

it('checks the recovery through the gateway, and changes no pod', async () => {
  const before = await stage.pods();
  expect((await stage.api('/recovery-check')).body.check).toBeUndefined();
  const { check } = (await stage.api('/recovery-check', {})).body;
  expect(check.scenarios[0]).toMatchObject({
    scenario: 'majority-lost',
    outcome: 'passed',
  });
  expect((await stage.api('/recovery-check')).body.check).toEqual(check);
  expect(await stage.pods()).toEqual(before);
});

it('stops no pod under a rule that came after the approval, and shows why', async () => {
  const before = await uids();
  const error = {
    reason: 'forbidden',
    message: 'pods "new" is forbidden: a rule denies it',
  };
  // The plan and the approval each ask about one pod.
  let asked = 0;
  const rule = jest
    .spyOn(RepairGatewayClient.prototype, 'dryRun')
    .mockImplementation(async (_, { body }) =>
      body?.kind === 'Pod' && ++asked > 2 ? { error } : {},
    );
  const id = await stage.repair({ repair: 'restart-pod', ordinal: 1 });
  stage.statuses.hasFault = true;
  const { sentence } = await stage.until(async () => {
    const { verdict } = (await stage.api('')).body;
    return verdict.reason === 'OperationStalled' ? verdict : undefined;
  });
  expect(sentence).toContain('a rule denies it');
  expect(await uids()).toEqual(before);
  rule.mockRestore();
  expect((await stage.ended(id)).state).toBe('done');
  expect(await uids()).not.toEqual(before);
});
