import { DetectedApp } from '../../common';
import { onEmptyDir, quorumLostInputs } from '../__testUtils__';
import { consulRightsOf } from '../steps/aclPermissions';
import { planRepair } from './planRepair';

const inputs = quorumLostInputs();

const TRAITS = {
  unread: [],
  container: 0,
  leavesOnTerminate: false,
  joins: [],
  leaderProbes: [],
  env: { token: 'no', httpsAddress: 'no' } as const,
};

function withApp(change: Partial<DetectedApp>) {
  const { statefulSet } = inputs;
  const app = { ...statefulSet.app, ...change };
  return { ...inputs, statefulSet: { ...statefulSet, app } };
}

describe('what a plan discloses before approval', () => {
  it.each([
    ['consul', ['consul-client'], 'consul'],
    [
      'consul-0.consul-servers.$(NAMESPACE).svc and 2 more',
      ['consul', 'consul-client'],
      undefined,
    ],
    ['consul.example.com', undefined, 'consul and consul-client'],
    ['10.96.0.10', undefined, 'consul and consul-client'],
  ])(
    'blocks the Services outside retry-join, and reports the loss through the others: %s',
    (value, services, open) => {
      const { service } = inputs;
      const { app } = inputs.statefulSet;
      const settings = app.settings.map(it =>
        it.name === 'retry-join' ? { ...it, value } : it,
      );
      const { steps, loss } = planRepair({
        ...withApp({ settings }),
        services: [{ ...service!, name: 'consul-client' }],
      })!;
      const held = steps.find(({ action }) => action?.type === 'hold-clients');
      expect(held?.action).toEqual(
        services && { type: 'hold-clients', services },
      );
      const [, named] =
        /traffic to Service (.+) cannot be blocked: writes/.exec(
          loss!.sentence,
        ) ?? [];
      expect(named).toBe(open);
      expect(loss!.openServices?.join(' and ')).toBe(open);
    },
  );

  it('reports the loss if no Service is known', () => {
    const { loss } = planRepair({ ...inputs, service: undefined })!;
    expect(loss!.sentence).toMatch(/No Service is known .* are lost/);
    expect(loss!.openServices).toEqual([]);
  });

  it('discloses when the records are not compared', () => {
    const open = planRepair(onEmptyDir(inputs))!.steps.at(-1)!;
    expect(open.sentence).toMatch(/compare their data\.$/);
    const endpoint = {
      container: 'consul',
      scheme: 'https',
      port: 8501,
    } as const;
    const last = planRepair(onEmptyDir(withApp({ endpoint })))!.steps.at(-1)!;
    expect(last.action).toEqual({ type: 'verify' });
    expect(last.sentence).toMatch(
      /Without a ca .* you must run this step yourself/,
    );
  });

  it('leaves steps that need an ACL token to an operator', () => {
    const guarded = withApp({ consul: { ...TRAITS, acl: true } });
    const plan = planRepair(onEmptyDir(guarded))!;
    expect(plan.steps.at(-1)!.sentence).toMatch(
      /you must run this step with your own token.*docs\/consul-access\.md/,
    );
    const text = plan.steps.flatMap(({ commands }) => commands).join('\n');
    expect(text).not.toMatch(/proxy\/v1\/txn/);
    expect(consulRightsOf(plan)).toEqual([
      ...['node:read', 'node:write', 'key:read', 'key:write'],
    ]);
  });
});
