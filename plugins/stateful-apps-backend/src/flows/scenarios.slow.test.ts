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
import { PracticeDriver } from '../__testUtils__/PracticeDriver';

jest.setTimeout(120_000);

/**
 * Readable reports are written here if `SCENARIOS` names scenarios, or `all`.
 */
const FOLDER = join(__dirname, '../../../../.cache/scenarios');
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

/** These prechecks wait for an operator to confirm that a host is off. */
const CONFIRMATIONS = ['LostServersFenced', 'GoneForGood'];

/** Right after a loss, pods are still starting, and a survivor still reports its leader. */
const SETTLE_MS = 30_000;
const REOPEN_MS = 10_000;

/** Opens the plan of each offered button until it passes, waits or asks for a confirmation, and keeps the refusals that last. */
function watchButtons(stage: PracticeDriver) {
  const buttons = new Map<string, { since: number; due: number }>();
  const deadEnds = new Set<string>();
  const note = async ({ at, view }) => {
    for (const request of view?.verdict.next?.requests ?? []) {
      const query = new URLSearchParams(request).toString();
      const button = `${view.verdict.reason}, ${query}`;
      const { since = at, due = at } = buttons.get(button) ?? {};
      if (at < due) continue;
      const { guards } = (await stage.plan(query))!;
      const refusal = guards.find(
        it =>
          it.outcome !== 'pass' &&
          !it.passesAt &&
          !CONFIRMATIONS.includes(it.guard),
      );
      buttons.set(button, { since, due: refusal ? at + REOPEN_MS : Infinity });
      if (refusal && at - since >= SETTLE_MS)
        deadEnds.add(`${button}: ${refusal.sentence}`);
    }
  };
  return { note, deadEnds };
}

describe.each(played)('$title', scenario => {
  it('is reported correctly, with buttons that work, and never as healthy while a server has no leader', async () => {
    const stage = await PracticeDriver.start(1, scenario.data, {
      isAlone: true,
    });
    const health = new HealthWatch(LOOKS_MS);
    const buttons = watchButtons(stage);
    try {
      const { recording, forecast } = await runScenario(
        scenario,
        stage,
        look => {
          health.note(look);
          return buttons.note(look);
        },
      );
      if (chosen.length > 0) {
        mkdirSync(FOLDER, { recursive: true });
        const file = join(FOLDER, `${scenario.title}.txt`);
        writeFileSync(file, printRecording(recording));
      }
      expect(health.complaints).toEqual([]);
      expect([...buttons.deadEnds]).toEqual([]);
      expect(judgeVerdicts(scenario, recording)).toEqual([]);
      expect(forecast ? judgeForecast(forecast, recording) : []).toEqual([]);
    } finally {
      await stage.stop();
    }
  });
});
