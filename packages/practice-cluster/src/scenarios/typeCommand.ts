import { ClusterStage, StageResult } from './Stage';

/**
 * Runs a command as an operator, and keeps observing while it runs.
 *
 * @returns what it prints; throws if it fails.
 * @internal
 */
export async function typeCommand(
  stage: ClusterStage,
  command: string,
  look: () => Promise<void>,
): Promise<string> {
  let result: StageResult | undefined;
  const running = stage.type(command).then(ended => {
    result = ended;
  });
  while (!result) await look();
  await running;
  if (result.code !== 0) {
    throw new Error(`${command}\nended with ${result.code}: ${result.output}`);
  }
  return result.output;
}
