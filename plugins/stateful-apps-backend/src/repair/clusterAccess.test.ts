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
  'await',
  'verify',
] as const;

it('requires only permissions that the repair role grants', async () => {
  const rules = await rulesOf('repair.yaml', 'stateful-apps-repair', []);
  const given = rules.flatMap(({ verbs, resources }) =>
    verbs.flatMap(verb =>
      (resources ?? []).map(resource => `${verb} ${resource}`),
    ),
  );
  const steps = TYPES.map(type => ({ action: { type } }));
  expect(given).toEqual(
    expect.arrayContaining(requiredClusterAccess({ steps })),
  );
});

it('requires only what a plan needs', () => {
  const steps = [{ action: { type: 'change-set' } as const }, {}];
  expect(requiredClusterAccess({ steps })).not.toContain('delete pods');
});
