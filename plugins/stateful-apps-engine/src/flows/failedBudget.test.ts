import { budget, chartApp, refusalOf } from '../__testUtils__/chartApp';
import { forecast } from '../forecast/forecast';
import { planRepair } from '../operations/plan/planRepair';
import { advise } from '../recommendations/advise';

const message = 'jobs.batch does not implement the scale subresource';
const EXPLAINED = new RegExp(`${message}.*Narrow its selector`);

describe('a PDB whose pods Kubernetes cannot count', () => {
  const conditions = [
    { type: 'DisruptionAllowed', reason: 'SyncFailed', message },
  ];
  const app = chartApp({
    replicas: 2,
    others: [
      {
        ...budget({ maxUnavailable: 1 }),
        status: { disruptionsAllowed: 0, conditions },
      },
    ],
  });

  it('is named in the refusal of a restart', () => {
    expect(refusalOf(planRepair(app, { repair: 'restart' }))).toMatch(
      EXPLAINED,
    );
  });

  it('blocks a drain', () => {
    expect(forecast(app, { type: 'drain-node', node: 'node-0' })).toMatchObject(
      {
        impact: { isBlocked: true },
        sentence: expect.stringMatching(EXPLAINED),
      },
    );
  });

  it('gets a recommendation', () => {
    const { sentence, remedy, commands } = advise(app).items.find(
      it => it.reason === 'DisruptionBudgetBlocks',
    );
    expect(`${sentence} ${remedy}`).toMatch(EXPLAINED);
    expect(commands ?? []).toEqual([]);
  });
});
