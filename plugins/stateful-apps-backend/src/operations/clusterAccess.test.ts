import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { rulesOf } from '../gateway/__testUtils__/rulesOf';
import {
  assertClusterAccess,
  findForbidden,
  requiredClusterAccess,
} from './clusterAccess';

const TYPES = [
  'save-data',
  'save-snapshot',
  'recover-peers',
  'prove-copy',
  'hold-clients',
  'release-clients',
  'delete-pods',
  'restore-snapshot',
  'mend-catalog',
  'remove-rescue',
  'remove-peer',
  'force-leave',
  'transfer-leader',
  'delete-claim',
  'change-set',
  'expand-claims',
  'create-claims',
  'recreate-set',
  'set-strategy',
  'reserve-volume',
  'restore-reclaim',
  'reschedule-pod',
  'take-snapshots',
  'delete-snapshots',
  'await',
  'verify',
] as const;

it('requires exactly the permissions that the repair roles grant', async () => {
  const rules = [
    ...(await rulesOf('repair.yaml', 'stateful-apps-repair', [])),
    ...(await rulesOf('volumes.yaml', 'stateful-apps-repair-volumes', [])),
  ];
  const given = rules.flatMap(({ verbs, resources }) =>
    verbs.flatMap(verb =>
      (resources ?? []).map(resource => `${verb} ${resource}`),
    ),
  );
  const steps = [
    ...TYPES.map(type => ({ action: { type } })),
    { action: { type: 'delete-pods', evict: true } },
  ];
  // A plan runs without these, and only checks less.
  const optional = [
    'get configmaps',
    'get secrets',
    'list horizontalpodautoscalers',
    'list resourcequotas',
  ];
  expect([...requiredClusterAccess({ steps }), ...optional].sort()).toEqual(
    given.sort(),
  );
});

it('requires only what a plan needs', () => {
  const steps = [{ action: { type: 'change-set' } as const }, {}];
  expect(requiredClusterAccess({ steps })).not.toContain('delete pods');
});

describe('the RBAC check', () => {
  const inputs = quorumLostInputs();
  const plan = { steps: [{ action: { type: 'save-data' } }] };
  const fail = () => Promise.reject(new GatewayError('forbidden', 'Denied.'));

  it('refuses a role that omits one pod', async () => {
    const without = pod => {
      const reviewAccess = async (_, { subresource, name }) => ({
        allowed: !subresource || (name !== undefined && name !== pod),
      });
      return findForbidden({ reviewAccess }, inputs.ref, inputs, plan);
    };
    expect(await without('other-0')).toBeUndefined();
    expect(await without(inputs.pods[0].name)).toMatch('pods/exec');
  });

  it.each([
    [{ type: 'delete-pods', evict: true }, 'create pods/eviction'],
    [{ type: 'grow-claims' }, 'patch persistentvolumeclaims'],
  ])('refuses %j without %s, and names connect', async (action, right) => {
    const reviewAccess = async (_, { verb, resource, subresource }) => ({
      allowed:
        right !==
        `${verb} ${[resource, subresource].filter(Boolean).join('/')}`,
    });
    await expect(
      assertClusterAccess({ reviewAccess }, inputs.ref, inputs, {
        steps: [{ action }],
      }),
    ).rejects.toThrow(
      new RegExp(`cannot ${right} .*connect.* --features repair`),
    );
  });

  it('refuses if the access review fails', async () => {
    await expect(
      assertClusterAccess({ reviewAccess: fail }, inputs.ref, inputs, plan),
    ).rejects.toThrow('Denied. Nothing was changed.');
  });
});
