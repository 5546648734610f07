import {
  LABELS,
  makeUnready,
  refusalOf,
} from '../../../__testUtils__/chartApp';
import { createContext } from '../../../status/createContext';
import { budgets, managedApp } from '../../__testUtils__/managedApp';
import { planRepair } from '../../plan/planRepair';
import { budgetCheck, recountBudget } from './overlappingBudgets';

const ONE = { maxUnavailable: '1' };
const WIDER = { ...ONE, expectedPods: 4 };
const healthy = () => {};
const unready = app => makeUnready(app, 0);
const sibling = labels => app =>
  (app.siblings = [{ name: 'other', replicas: 1, ready: [{ labels }] }]);

it.each([
  [ONE, 0, 1, healthy],
  [ONE, 1, 0, unready],
  [ONE, 1, 0, app => (app.pods[0].deletionTimestamp = app.now)],
  [{ maxUnavailable: '0' }, 1, 0, healthy],
  [{ maxUnavailable: '34%' }, 0, 2, healthy],
  [{ minAvailable: '2' }, 0, 1, healthy],
  [{ minAvailable: '67%' }, 1, 0, healthy],
  [{ ...ONE, expectedPods: undefined }, 0, 0, healthy],
  [WIDER, 0, 0, healthy],
  [WIDER, 1, 1, healthy],
  [WIDER, 1, 0, unready],
  [WIDER, 0, 1, sibling(LABELS)],
  [WIDER, 0, 0, sibling({})],
])(
  'recounts %j from %i to %i (%#)',
  (limit, disruptionsAllowed, allowed, change) => {
    const app = managedApp('flux');
    change(app);
    const budget = {
      matchLabels: LABELS,
      expectedPods: 3,
      disruptionsAllowed,
      ...limit,
    };
    expect(recountBudget(createContext(app), budget)).toBe(allowed);
  },
);

it.each([
  [[1, 0], 3, /^$/],
  [[1, 0], 4, /annotate pdb pdb-1/],
  [[0], 3, /or change the PDB\.$/],
])(
  'doubts the statuses %j of %i pods only if PDBs overlap',
  (allowed, pods, refusal) => {
    const app = managedApp('flux', { others: budgets(...allowed) });
    for (const it of app.disruptionBudgets) it.expectedPods = pods;
    expect(refusalOf(planRepair(app, { repair: 'restart' }))).toMatch(refusal);
  },
);

it('prints the whole selector', () => {
  const matchExpressions = ['In', 'NotIn', 'Exists', 'DoesNotExist'].map(
    operator => ({ key: 'k', operator, values: ['a', 'b'] }),
  );
  expect(
    budgetCheck({
      namespace: 'course',
      name: 'db',
      matchLabels: LABELS,
      matchExpressions,
    }),
  ).toContain("'--selector=app=db,k in (a,b),k notin (a,b),k,!k'");
});

it.each([
  [{}, /^$/],
  [
    { conditions: [{ reason: 'SyncFailed' }] },
    /pdb-1 allows no disruption, because Kubernetes cannot count/,
  ],
  [{ disruptedPods: { 'db-0': '2026-11-22T09:00:00Z' } }, /pdb-1 allows no/],
])('overrides a zero only if it is not deliberate: %j', (status, refusal) => {
  const others = budgets(1, 0);
  Object.assign(others[1].status, { expectedPods: 3 }, status);
  const app = managedApp('flux', { others });
  expect(refusalOf(planRepair(app, { repair: 'restart' }))).toMatch(refusal);
});
