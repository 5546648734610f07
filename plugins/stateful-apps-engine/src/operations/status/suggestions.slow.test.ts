import * as fc from 'fast-check';
import { budget, chartApp, PEERS } from '../../__testUtils__/chartApp';
import { withSnapshots } from '../__testUtils__/withSnapshots';
import { APPS, HAZARDS } from '../judge/__testUtils__/hazards';
import { deadEnds } from './__testUtils__/deadEnds';

describe('a suggested plan passes, waits, or leads to one that does', () => {
  it('with any loss of volumes and snapshots', async () => {
    const losses = {
      claim: (app, at) => app.claims.splice(at, 1),
      volume: (app, at) =>
        Object.assign(app.claims[at] ?? {}, {
          phase: 'Lost',
          volumeName: 'gone',
        }),
      node: (app, at) => Object.assign(app.nodes[at], { ready: 'Unknown' }),
      snapshot: (app, at) => app.snapshots.items.splice(at, 1),
      replicas: app => {
        app.statefulSet.replicas = 0;
        app.pods = [];
      },
    };
    await fc.assert(
      fc.property(
        fc.constantFrom({}, PEERS),
        fc.constantFrom('Parallel', 'OrderedReady'),
        fc.array(fc.tuple(fc.constantFrom(...Object.keys(losses)), fc.nat(2)), {
          maxLength: 3,
        }),
        (env, podManagementPolicy, chosen) => {
          const app = withSnapshots(
            chartApp({
              replicas: 3,
              env,
              spec: { podManagementPolicy },
              others: [budget({ maxUnavailable: 1 }, 1)],
            }),
          );
          for (const [loss, at] of chosen) losses[loss](app, at);
          expect(deadEnds(app, chosen.length > 1)).toEqual([]);
        },
      ),
      { numRuns: 100 },
    );
  });

  it('with any hazards', async () => {
    await fc.assert(
      fc.property(
        fc.constantFrom(...Object.keys(APPS)),
        fc.array(
          fc.tuple(fc.constantFrom(...Object.keys(HAZARDS)), fc.nat(2)),
          { maxLength: 3 },
        ),
        (name, hazards) => {
          const app = APPS[name]();
          const inputs = withSnapshots(app.inputs);
          for (const [hazard, index] of hazards)
            HAZARDS[hazard](app, index % inputs.pods.length);
          // The status's own plan waits for an operator to fix a second fault, which its refusal names.
          expect(deadEnds(inputs, hazards.length > 1)).toEqual([]);
        },
      ),
      { numRuns: 150 },
    );
  });
});
