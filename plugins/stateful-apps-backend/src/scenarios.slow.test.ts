import {
  HealthWatch,
  judgeForecast,
  judgeVerdicts,
  printRecording,
  runScenario,
  Scenario,
  SCENARIOS,
} from 'practice-cluster';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PracticeDriver } from './__testUtils__/PracticeDriver';

jest.setTimeout(120_000);

/**
 * Readable reports are written here if `SCENARIOS` names scenarios, or `all`.
 */
const FOLDER = join(__dirname, '../../../.cache/scenarios');
const chosen = process.env.SCENARIOS?.split(',') ?? [];

const LOOKS_MS = 1_000;

const played = SCENARIOS.filter(
  ({ name }) =>
    chosen.length === 0 || chosen.includes('all') || chosen.includes(name),
).flatMap(({ otherwise, ...scenario }): Scenario[] =>
  otherwise?.steps
    ? [
        scenario,
        {
          ...scenario,
          ...otherwise,
          steps: otherwise.steps,
          title: `${scenario.title}, too slowly`,
        },
      ]
    : [scenario],
);

describe.each(played)('$title', scenario => {
  it('is reported correctly, and never as healthy while a server has no leader', async () => {
    const stage = await PracticeDriver.start(1, scenario.data, {
      isAlone: true,
    });
    const health = new HealthWatch(LOOKS_MS);
    try {
      const { recording, forecast } = await runScenario(scenario, stage, look =>
        health.note(look),
      );
      if (chosen.length > 0) {
        mkdirSync(FOLDER, { recursive: true });
        const file = join(FOLDER, `${scenario.title}.txt`);
        writeFileSync(file, printRecording(recording));
      }
      expect(health.complaints).toEqual([]);
      expect(judgeVerdicts(scenario, recording)).toEqual([]);
      expect(forecast ? judgeForecast(forecast, recording) : []).toEqual([]);
    } finally {
      await stage.stop();
    }
  });
});
