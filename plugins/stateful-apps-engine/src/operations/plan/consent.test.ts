import { loadFixture } from '../../__fixtures__';
import { REPAIR_RISKS, typedConsent } from '../../common';
import { approvedRunsOf } from '../__testUtils__/everyOperation';
import { createRisk } from '../judge/riskRules';
import { whyNoConsent } from './consent';
import { planRepair } from './planRepair';

it.each([
  ['none', 'snapshot-volumes'],
  ['reason', 'restart'],
  ['reason', 'restart-pod'],
  ['reason', 'expand-volumes'],
  ['reason', 'copy-snapshot'],
  ['name', 'quorum'],
  ['name', 'restore'],
  ['name', 'restore-volumes'],
  ['name', 'refresh-volume'],
  ['name', 'recreate-claim'],
  ['name', 'release-pod'],
  ['name', 'form-cluster'],
  ['name', 'delete-claim'],
  ['name', 'delete-snapshot'],
])('asks for %s to approve %s', (typed, repair) => {
  for (const [{ request, plan }] of approvedRunsOf(repair))
    expect(typedConsent(request, plan)).toBe(typed);
});

it.each([
  ['name', 0],
  ['reason', 3],
])('asks for the %s to scale to %d', (typed, replicas) => {
  const request = { repair: 'scale', replicas };
  const plan = planRepair(loadFixture('web-two-identities'), request);
  expect(typedConsent(request, plan)).toBe(typed);
});

it.each([{ risks: [{ code: 'Autoscaled' }] }, { wait: {} }])(
  'asks for the name to approve a plan with %j',
  plan => {
    expect(typedConsent({ repair: 'restart' }, plan)).toBe('name');
  },
);

describe('an approval', () => {
  const why = (plan, approval) =>
    whyNoConsent('db', plan, { name: 'db', ...approval });
  const risk = code => ({ risks: [createRisk(code, { sentence: 'Harm.' })] });

  it('must name the StatefulSet', () => {
    expect(why({}, { name: 'other' })).toContain('Type db.');
  });

  it.each([{ loss: {} }, risk('EmptyDirCleared')])(
    'must accept the loss of %j',
    plan => {
      const acceptsRisks = ['EmptyDirCleared'];
      expect(why(plan, { acceptsRisks })).toContain('acceptsLoss');
      expect(why(plan, { acceptsRisks, acceptsLoss: true })).toBeUndefined();
    },
  );

  it('must accept a stale survivor separately', () => {
    const plan = { loss: { isSurvivorStale: true, highest: {} } };
    expect(why(plan, { acceptsLoss: true })).toMatch(
      /later leader.*acceptsStaleSurvivor/,
    );
    expect(
      why(plan, { acceptsLoss: true, acceptsStaleSurvivor: true }),
    ).toBeUndefined();
  });

  it.each([undefined, []])(
    'with acceptsRisks %j passes only advice',
    acceptsRisks => {
      const passing = Object.keys(REPAIR_RISKS).filter(
        code => !why(risk(code), { acceptsLoss: true, acceptsRisks }),
      );
      expect(passing).toEqual([
        'VoterNotRemoved',
        'ReplicasMayDiffer',
        'ClaimManaged',
        'OperatorBypassed',
        'DataUnavailable',
      ]);
      expect(passing.filter(code => REPAIR_RISKS[code].isLoss)).toEqual([]);
    },
  );
});
