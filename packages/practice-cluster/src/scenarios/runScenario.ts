import { askForecast } from './askForecast';
import { findCast } from './findCast';
import { Cast, KEY, Look, takeLook } from './Look';
import { playSteps } from './playSteps';
import { Recorder } from './Recorder';
import { Recording } from './Recording';
import { Role, ROLES, Scenario } from './Scenario';
import { ClusterStage, StageForecast } from './Stage';

/** The polling interval. */
const LOOK_EVERY_MS = 500;
/** How long to wait for the final status, because a busy host responds late. */
const SETTLE_MS = 60_000;
/**
 * How long to wait for a replacement to rejoin gossip. It syncs with one random
 * member every 30 s, so two replacements can miss the survivor many times.
 */
const REJOIN_MS = 240_000;

/** What came of a scenario. */
export interface Played {
  recording: Recording;
  /** The forecast for the scenario's question. */
  forecast?: StageForecast;
}

/**
 * Plays a scenario on a stage whose app is healthy, and records what is seen.
 * `onLook` gets each observation as it is taken, and the scenario waits for it.
 */
export async function runScenario(
  scenario: Scenario,
  stage: ClusterStage,
  onLook: (look: Look) => unknown = () => {},
): Promise<Played> {
  const cast = await findCast(stage);
  const written = await stage.ask(cast.get('leader')!, `/v1/kv/${KEY}`, 'here');
  if (written?.text !== 'true') throw new Error('The key cannot be written.');
  // Followers have it a moment later.
  await stage.pass(LOOK_EVERY_MS);
  const play = { stage, cast, nodes: await findNodes(stage, cast) };
  await playSteps(scenario.given ?? [], {
    ...play,
    look: () => stage.pass(LOOK_EVERY_MS),
    onTold: (subject, text) => {
      throw new Error(
        `What is given does not come about: ${subject}, ${text}.`,
      );
    },
  });
  const forecast = await askForecast(scenario, stage, cast);
  await stage.begin?.();
  const from = stage.now();
  let last = await takeLook(stage, cast, from);
  const recorder = new Recorder(scenario.name, last);
  await onLook(last);
  const look = async () => {
    await stage.pass(LOOK_EVERY_MS);
    last = await takeLook(stage, cast, from);
    recorder.note(last);
    await onLook(last);
  };
  await playSteps(scenario.steps, {
    ...play,
    look,
    onTold: (subject, text) => recorder.add(subject, text, stage.now() - from),
  });
  const end = stage.now();
  do await look();
  while (
    (!hasSettled(scenario, last) && stage.now() < end + SETTLE_MS) ||
    (isRejoining(recorder.recording) && stage.now() < end + REJOIN_MS)
  );
  return { recording: recorder.recording, ...(forecast && { forecast }) };
}

/**
 * Whether the plugin's API reports the expected final status, or the stage has
 * no backend.
 */
function hasSettled({ tells, otherwise }: Scenario, { view }: Look): boolean {
  if (!view) return true;
  const { reason } = view.verdict;
  const ends = [tells, otherwise?.tells].flatMap(each => each?.at(-1) ?? []);
  return ends.length > 0
    ? ends.some(end => end.reason === reason)
    : reason !== 'Changing';
}

/** Whether a server responds while gossip still lists it as failed or left. */
function isRejoining({ tracks }: Recording): boolean {
  const latest = (subject: string) => tracks[subject]?.at(-1)?.value ?? '';
  return ROLES.some(
    role =>
      latest(`server ${role}`) !== 'silent' &&
      ['failed', 'left'].includes(latest(`member ${role}`)),
  );
}

async function findNodes(
  stage: ClusterStage,
  cast: Cast,
): Promise<ReadonlyMap<Role, string>> {
  const pods = await stage.pods();
  const podOf = (role: Role) =>
    pods.find(({ metadata }) => metadata.name === cast.get(role))!;
  return new Map(ROLES.map(role => [role, podOf(role).spec.nodeName]));
}
