import { compareWithPractice } from './compareWithPractice';
import { followsPlan } from './followsPlan';
import { RECORDED } from './RECORDED';
import { SCENARIOS } from './SCENARIOS';

jest.setTimeout(120_000);

const recorded = SCENARIOS.filter(
  scenario => RECORDED.has(scenario.name) && !followsPlan(scenario),
);

for (const { name } of SCENARIOS.filter(each => !RECORDED.has(each.name))) {
  it.todo(
    `is held against a real cluster once that is recorded (npm run test:cluster -- --record --scenarios ${name})`,
  );
}

describe.each(recorded)('$title', scenario => {
  it('shows on the practice cluster what it has shown on a real one', async () => {
    const real = RECORDED.get(scenario.name)!;
    expect(await compareWithPractice(scenario, real)).toEqual([]);
  });
});
