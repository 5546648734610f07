import { cleanText } from '@stateful-apps/backstage-plugin-common';
import {
  RepairTarget,
  ServerCommand,
} from '@stateful-apps/backstage-plugin-node';
import { ActionContext } from './ActionContext';

const MAX_MESSAGE_LENGTH = 300;

/**
 * Runs a command that has to succeed.
 *
 * @returns what it printed.
 */
export async function runInServer(
  { gateway, signal }: ActionContext,
  target: RepairTarget,
  command: ServerCommand,
): Promise<string> {
  const { exitCode, stdout, stderr } = await gateway.run(target, command, {
    signal,
  });
  if (exitCode === 0) return stdout;
  const told = cleanText(stderr.trim(), MAX_MESSAGE_LENGTH);
  throw new Error(
    `${command.command} failed in ${target.pod} with exit code ${exitCode}${
      told && `: ${told}`
    }`,
  );
}
