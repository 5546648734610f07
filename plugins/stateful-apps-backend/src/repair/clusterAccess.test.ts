import { rulesOf } from '../gateway/__testUtils__/rulesOf';
import { requiredClusterAccess } from './clusterAccess';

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
  const steps = TYPES.map(type => ({ action: { type } }));
  // A plan runs without these, and only checks less.
  const optional = [
    'create pods/eviction',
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
