import {
  AdviceItem,
  AdviceView,
  AppRef,
  RecoveryCheckView,
  SetupView,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { appPath } from '../backend/appPath';
import { ChangedApp } from '../change/ChangedApp';
import { RULES } from '../cluster/admissionRules';
import { post } from '../create/directCreation';
import { Run } from '../Run';
import { eventually } from '../settle';

/** Runs the recovery check now. Returns each scenario's outcome, and the recommendations that follow. */
export async function checkRecovery(
  run: Run,
  ref: AppRef,
): Promise<{
  outcomes: Record<string, string>;
  blocked: AdviceItem[];
  text: string;
}> {
  const view = await post<RecoveryCheckView>(
    run,
    `apps/${ref.cluster}/${ref.namespace}/${ref.name}/recovery-check`,
    {},
  );
  const { items } = (await run.api.get(`${appPath(ref)}/advice`)) as AdviceView;
  return {
    outcomes: Object.fromEntries(
      view.check?.scenarios.map(it => [it.scenario, it.outcome]) ?? [],
    ),
    blocked: items.filter(it => it.reason === 'RecoveryBlocked'),
    text: JSON.stringify(view),
  };
}

/** The app has no `RecoveryBlocked`, and these scenarios pass. */
export function recoverable(
  run: Run,
  ref: AppRef,
  scenarios: string[],
): Promise<string> {
  return eventually(
    90_000,
    async () => {
      const { outcomes, blocked, text } = await checkRecovery(run, ref);
      assert.deepEqual(blocked, []);
      for (const scenario of scenarios)
        assert.equal(outcomes[scenario], 'passed', text);
      return JSON.stringify(outcomes);
    },
    5_000,
  );
}

/** The scenario has this outcome, and the app one high `RecoveryBlocked` that quotes the rule. */
export function blockedBy(
  app: ChangedApp,
  scenario: string,
  { message }: { message: string },
  outcome: 'blocked' | 'not-checked' = 'blocked',
): Promise<AdviceItem> {
  return eventually(
    90_000,
    async () => {
      const { outcomes, blocked, text } = await checkRecovery(app.run, app.ref);
      assert.equal(outcomes[scenario], outcome, text);
      assert.deepEqual(
        blocked.map(it => it.severity),
        ['high'],
      );
      assert.match(JSON.stringify(blocked), new RegExp(message));
      return blocked[0];
    },
    5_000,
  );
}

/** A healthy Consul meets a rule that rejects its rescue pod, and then one that rejects its servers. */
export async function recoveryBlocked(app: ChangedApp): Promise<void> {
  const setup = async () =>
    JSON.stringify(await post<SetupView>(app.run, 'setup/check', {}));
  const rule = new RegExp(RULES.controllers.message);
  await app.step('a rule that no rescue pod meets is reported', async () => {
    await app.rules({ controllers: 'on' });
    await app.create(app.consul({ preset: 'course' }));
    const { sentence, remedy } = await blockedBy(
      app,
      'majority-lost',
      RULES.controllers,
    );
    assert.equal((await app.run.api.app(app.ref)).verdict.state, 'healthy');
    assert.match(await setup(), rule);
    return `${sentence} ${remedy}`;
  });
  await app.step('its fix clears the recommendation', async () => {
    await app.rules({ controllers: 'off' });
    await recoverable(app.run, app.ref, ['majority-lost']);
    assert.doesNotMatch(await setup(), rule);
  });
  await app.step('a forecast knows that no server may return', async () => {
    await app.rules({ probes: 'on' });
    await blockedBy(app, 'majority-lost', RULES.probes);
    const [node] = await app.pods('.spec.nodeName');
    const forecast = await app.run.api.forecast(app.ref, {
      type: 'drain-node',
      node,
    });
    assert.equal(forecast.outcome, 'at-risk');
    assert.match(JSON.stringify(forecast), new RegExp(RULES.probes.message));
  });
}
