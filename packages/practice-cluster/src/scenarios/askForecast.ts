import { KubeObject } from '../types';
import { Cast } from './Look';
import { Role, Scenario, ScenarioQuestion } from './Scenario';
import { ClusterStage, StageForecast } from './Stage';

const LOOK_EVERY_MS = 500;
/** Long enough for a server that responded too slowly to be polled again. */
const PATIENCE_MS = 60_000;

/**
 * Requests a scenario's forecast before it begins, once the plugin's API knows
 * the app's state.
 *
 * @returns `undefined` if the scenario has no question or the stage has no
 * backend.
 * @internal
 */
export async function askForecast(
  { question, given }: Scenario,
  stage: ClusterStage,
  cast: Cast,
): Promise<StageForecast | undefined> {
  if (!question || !stage.forecast) return undefined;
  const asked = inNames(question, cast, await stage.pods());
  const end = stage.now() + PATIENCE_MS;
  for (;;) {
    while (!given && (await stage.view())?.verdict.state !== 'healthy') {
      await stage.pass(LOOK_EVERY_MS);
    }
    const forecast = await stage.forecast(asked);
    if (forecast.outcome !== 'unknown' || stage.now() > end) return forecast;
    await stage.pass(LOOK_EVERY_MS);
  }
}

function inNames(
  question: ScenarioQuestion,
  cast: Cast,
  pods: readonly KubeObject[],
): object {
  const { type } = question;
  const podOf = (role: Role) =>
    pods.find(({ metadata }) => metadata.name === cast.get(role))!;
  if ('who' in question) {
    const ordinalOf = (role: Role) => Number(/\d+$/.exec(cast.get(role)!));
    return { type, ordinals: question.who.map(ordinalOf) };
  }
  if ('of' in question) return { type, node: podOf(question.of).spec.nodeName };
  return question;
}
