import {
  compareWithPractice,
  followsPlan,
  RECORDED,
  SCENARIOS,
} from 'practice-cluster';
import { PracticeDriver } from '../__testUtils__/PracticeDriver';

jest.setTimeout(300_000);

const recorded = SCENARIOS.filter(
  scenario => followsPlan(scenario) && RECORDED.has(scenario.name),
);

describe.each(recorded)('$title', scenario => {
  it("follows the API's plan with the same result as on a real cluster", async () => {
    let last: PracticeDriver | undefined;
    const prepare: typeof PracticeDriver.start = async (seed, data) => {
      await last?.stop();
      last = await PracticeDriver.start(seed, data);
      return last;
    };
    try {
      const real = RECORDED.get(scenario.name)!;
      expect(await compareWithPractice(scenario, real, prepare)).toEqual([]);
    } finally {
      await last?.stop();
    }
  });
});
