import {
  buildApp,
  parseConsulInput,
} from '@stateful-apps/backstage-plugin-common';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { assessPreflight } from '@stateful-apps/engine/create';
import { FakeCreateGateway } from '../../__testUtils__/FakeCreateGateway';
import { gatherPreflightFacts } from './gatherPreflightFacts';

const NO_RBAC =
  'pods is forbidden: User "create" cannot create resource "pods" in API group "" in the namespace "shop"';

async function findings(check, input, methods, settings = {}) {
  const gateway = Object.assign(new FakeCreateGateway(), methods);
  const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
  gateway.put('namespaces', { metadata: { name: 'shop', labels } });
  const request = parseConsulInput({
    cluster: 'one',
    namespace: 'shop',
    name: 'kv',
    ...input,
  });
  const facts = await gatherPreflightFacts(request, buildApp(request), {
    gateway,
    settings: {
      clusters: new Map([['one', { namespaces: ['shop'] }]]),
      ...settings,
    },
    store: { get: () => undefined },
  });
  return assessPreflight(facts).findings.filter(it => it.check === check);
}

/** Admits the StatefulSet with these warnings, and fails the pod with this message. */
const admission = (message, warnings = []) => ({
  async dryRunAdmission(_where, object) {
    if (object.kind === 'Pod') throw new GatewayError('forbidden', message);
    return { object, warnings };
  },
});

describe('admission', () => {
  it('refuses a Pod Security violation without the permission to dry-run pods', async () => {
    const warning =
      'would violate PodSecurity "restricted:latest": seccompProfile';
    expect(
      await findings(
        'admission',
        { preset: 'course' },
        admission(NO_RBAC, [warning]),
      ),
    ).toMatchObject([
      { level: 'refusal', sentence: expect.stringContaining(warning) },
    ]);
  });

  it.each([
    'pods "kv-x" is forbidden: failed quota: compute: must specify limits.cpu',
    'pods "kv-" is forbidden: unable to validate against any security context constraint',
    'admission webhook "policy.example.com" denied the request: no such registry',
  ])('refuses on: %s', async message => {
    expect(await findings('admission', {}, admission(message))).toMatchObject([
      { level: 'refusal', sentence: expect.stringContaining(message) },
    ]);
  });

  it.each([
    NO_RBAC,
    'pods "kv-" is forbidden: error looking up service account shop/default',
    'admission webhook "mesh.example.com" does not support dry run',
  ])('does not refuse on: %s', async message => {
    expect(await findings('admission', {}, admission(message))).toMatchObject([
      { level: 'unknown', sentence: expect.stringContaining('not checked') },
    ]);
  });

  it('tries a pod that has its PVC and does not need the missing ServiceAccount', async () => {
    const dryRunAdmission = jest.fn(async (_, object) => ({
      object,
      warnings: [],
    }));
    await findings('admission', {}, { dryRunAdmission });
    const { spec } = dryRunAdmission.mock.calls[1][1];
    expect(spec.serviceAccountName).toBeUndefined();
    expect(spec.volumes).toContainEqual({
      name: 'data',
      persistentVolumeClaim: { claimName: 'data-kv-0' },
    });
  });
});

it('warns that a backup schedule needs a store', async () => {
  const found = await findings(
    'backups',
    { backupSchedule: '6h' },
    { checkBackups: async () => ({}) },
    { backupStoreError: 'No store is set.' },
  );
  expect(found).toMatchObject([
    { level: 'warning', sentence: expect.stringContaining('No store is set.') },
  ]);
});

it.each([
  ['6h', async () => ({}), ['pass']],
  ['@daily', async () => ({}), ['pass']],
  ['6h', async () => ({ problem: 'Backups are disabled.' }), ['warning']],
  ['0 0 30 2 *', async () => ({}), ['refusal']],
  ['0 24 * * *', async () => ({}), ['refusal']],
  [
    '6h',
    () => Promise.reject(new GatewayError('timeout', 'Late.')),
    ['unknown'],
  ],
  ['off', async () => ({ problem: 'Backups are disabled.' }), []],
  ['', async () => ({ problem: 'Backups are disabled.' }), []],
])(
  'checks the backup schedule "%s" (case %#)',
  async (backupSchedule, checkBackups, levels) => {
    const found = await findings(
      'backups',
      { backupSchedule },
      { checkBackups },
    );
    expect(found.map(({ level }) => level)).toEqual(levels);
  },
);
