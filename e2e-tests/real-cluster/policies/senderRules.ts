import { RepairPlanView } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { ChangedApp } from '../change/ChangedApp';
import { allowChangingVolumes } from '../cluster/accounts';
import { RULES } from '../cluster/admissionRules';
import { eventually } from '../settle';
import { blockedBy, checkRecovery, recoverable } from './recoveryChecks';

const RESTART = { repair: 'restart-pod', ordinal: 0 } as const;
const RISK = 'WriteMayBeRejected';

/** The plan of a restart, once its required risk quotes the rule. */
function planWithRisk(
  app: ChangedApp,
  { message }: { message: string },
): Promise<RepairPlanView> {
  return eventually(
    90_000,
    async () => {
      const plan = await app.plan(RESTART);
      const risk = plan.risks?.find(it => it.code === RISK);
      assert(
        risk?.isRequired && risk.sentence.includes(message),
        JSON.stringify(plan),
      );
      assert.doesNotMatch(JSON.stringify(plan.guards), /keeps a new pod/);
      return plan;
    },
    3_000,
  );
}

async function createWithSnapshot(app: ChangedApp): Promise<void> {
  const { storageClass } = app.run.storage;
  await allowChangingVolumes(app.run);
  await app.create(
    app.nginx({
      replicas: 1,
      volume: { type: 'claim', storageClass, size: '100Mi' },
    }),
  );
  await app.operate({ repair: 'snapshot-volumes', name: 'first' });
}

/** A rule rejects the plugin's dry run, and admits the StatefulSet controller. */
export async function senderRuleAccepted(app: ChangedApp): Promise<void> {
  await app.step('a restart requires the risk', async () => {
    await app.create(app.nginx({ replicas: 1, volume: { type: 'claim' } }));
    await app.rules({ sender: 'on' });
    const { risks } = await planWithRisk(app, RULES.sender);
    await app.changesNothing(() =>
      assert.rejects(app.approve(RESTART, []), new RegExp(RISK)),
    );
    return risks![0].sentence;
  });
  await app.step('its approval does not cover another rule', async () => {
    const { id: planId, expiresAt } = await planWithRisk(app, RULES.sender);
    await app.rules({ sender: 'off', 'names-requester': 'on' });
    await planWithRisk(app, RULES['names-requester']);
    await app.changesNothing(() =>
      assert.rejects(
        app.post('repairs', {
          request: RESTART,
          planId,
          expiresAt,
          name: 'app',
          acceptsLoss: true,
          acceptsRisks: [RISK],
          reason: 'A test of changes',
        }),
        /has changed/,
      ),
    );
  });
  await app.step('with the risk accepted, the pod returns', async () => {
    await app.rules({ sender: 'on', 'names-requester': 'off' });
    await planWithRisk(app, RULES.sender);
    const before = await app.pods();
    const result = await app.operate(RESTART, 'done', [RISK]);
    assert.notDeepEqual(await app.pods(), before);
    return result;
  });
}

/** A rule rejects the controller too, although its message names the sender. */
export async function requesterNamed(app: ChangedApp): Promise<void> {
  const rule = RULES['names-requester'];
  await app.step('the recovery check does not pass', async () => {
    await createWithSnapshot(app);
    await app.rules({ 'names-requester': 'on' });
    const advice = await blockedBy(app, 'restore-volumes', rule, 'not-checked');
    assert.match(advice.sentence, /may block/);
    return `${advice.sentence} ${advice.risk}`;
  });
  await app.step('a restart names the rule that keeps a pod down', async () => {
    await planWithRisk(app, rule);
    await app.kubectl('delete', 'pod/app-0');
    await eventually(60_000, async () =>
      assert.match(
        await app.kubectl(
          'get',
          'events',
          '--field-selector=reason=FailedCreate',
        ),
        new RegExp(rule.message),
      ),
    );
  });
}

/** The backend's config lists the rule in `senderOnlyPolicies`. */
export async function senderRuleNamed(app: ChangedApp): Promise<void> {
  const quote = new RegExp(RULES['sender-named'].message);
  await app.step(
    'an app is created, and its recovery check passes',
    async () => {
      await app.rules({ 'sender-named': 'on' });
      await createWithSnapshot(app);
      await recoverable(app.run, app.ref, ['restore-volumes']);
      assert.match((await checkRecovery(app.run, app.ref)).text, quote);
    },
  );
  await app.step('a restart lists the rule as not checked', async () => {
    const { notChecked = [] } = await app.plan(RESTART);
    assert.match(notChecked.join(), quote);
    return app.operate(RESTART);
  });
}
