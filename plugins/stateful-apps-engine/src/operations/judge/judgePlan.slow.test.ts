import * as fc from 'fast-check';
import { SHARED_CHECKS, SharedCheck } from './judgePlan';
import {
  APP_NAMES,
  EXAMPLES,
  harmIn,
  HAZARD_NAMES,
} from './__testUtils__/situations';

function checkProperty(checks: readonly SharedCheck[], examples = EXAMPLES) {
  return fc.assert(
    fc.property(
      fc.constantFrom(...APP_NAMES),
      fc.array(fc.tuple(fc.constantFrom(...HAZARD_NAMES), fc.nat(2)), {
        minLength: 2,
        maxLength: 3,
      }),
      (...situation) => {
        expect(harmIn(situation, checks)).toEqual([]);
      },
    ),
    {
      examples,
      numRuns: examples.length + 40,
      endOnFailure: true,
    },
  );
}

describe('a plan that can be approved', () => {
  it('does no unnamed harm under random hazards', async () => {
    await expect(checkProperty(SHARED_CHECKS, [])).resolves.toBeUndefined();
  }, 60_000);

  it.each(SHARED_CHECKS)(
    'can do harm without the check $guard',
    async removed => {
      const others = SHARED_CHECKS.filter(check => check !== removed);
      // An exception in the planner would fail the property too.
      await expect(checkProperty(others)).rejects.toHaveProperty(
        'cause.matcherResult',
      );
    },
    60_000,
  );
});
