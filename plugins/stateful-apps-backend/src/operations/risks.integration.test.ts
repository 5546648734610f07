import { BackupDriver } from '../__testUtils__/BackupDriver';
import { expectDescribed } from '../__testUtils__/openApi';

jest.setTimeout(100_000);

let stage;

beforeAll(async () => {
  stage = await BackupDriver.start({ data: 'claim' });
});
afterAll(() => stage.stop());

it('refuses an approval that omits a risk, and audits the accepted ones', async () => {
  stage.annotate('stateful-apps.io/kind', 'other');
  stage.annotate('meta.helm.sh/release-name', 'db');
  const plan = await stage.until(async () => {
    const { body } = await stage.api('/repair-plan?repair=scale&replicas=0');
    return body.steps?.length > 0 && body.risks && body;
  }, 60_000);
  expectDescribed('/apps/{cluster}/{namespace}/{name}/repair-plan', 200, plan);
  const approve = acceptsRisks =>
    stage.api('/repairs', {
      request: { repair: 'scale', replicas: 0 },
      planId: plan.id,
      expiresAt: plan.expiresAt,
      name: stage.set,
      acceptsLoss: true,
      acceptsRisks,
      reason: 'A test.',
    });
  for (const none of [undefined, []]) {
    const refused = await approve(none);
    expect(refused.status).toBe(400);
    expect(refused.body.error.message).toContain('FieldManaged');
  }
  const codes = plan.risks.map(({ code }) => code);
  expect((await approve(codes)).status).toBe(202);
  expect(stage.audited.findLast(it => it.actionType === 'start')).toMatchObject(
    { acceptsRisks: codes, risks: codes.map(code => ({ code })) },
  );
});
