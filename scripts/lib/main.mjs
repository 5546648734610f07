import { commands } from '../commands.mjs';
import { checkSpace } from './checkSpace.mjs';
import { stopAll } from './children.mjs';
import { explainSystemError } from './explainFailure.mjs';
import { install } from './install.mjs';
import { findNode } from './findNode.mjs';
import { Problem } from './Problem.mjs';
import { putYarnOnPath } from './putYarnOnPath.mjs';
import { reRun } from './reRun.mjs';

function findCommand(name) {
  const command = commands.get(name);
  if (command) return command;
  const known = [...commands].map(
    ([each, { summary }]) => `  ${each.padEnd(18)}${summary}`,
  );
  const question = name ? `Unknown command "${name}".` : 'Missing command.';
  throw new Problem(`${question} Commands:\n${known.join('\n')}`);
}

async function execute([name, ...args]) {
  const command = findCommand(name);
  if (process.platform === 'win32') {
    throw new Problem(
      'Windows is not supported. Run this command in the Windows Subsystem for Linux.',
    );
  }
  checkSpace();
  const node = await findNode();
  if (node !== process.execPath) return reRun(node);
  // Backstage's TypeScript loader calls `module.register`, and each process would warn of it.
  process.env.NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ''} --disable-warning=DEP0205`;
  await putYarnOnPath();
  await install();
  const { default: run } = await command.load();
  return run(args);
}

function explain(error) {
  if (error instanceof Problem) return error.message;
  const cause = explainSystemError(error);
  if (cause) return `Cannot continue: ${cause}.`;
  return error?.stack ?? String(error);
}

/** Sets up what is missing, runs one command, and ends with its exit code. */
export async function main(args) {
  try {
    process.exitCode = (await execute(args)) ?? 0;
  } catch (error) {
    process.stderr.write(`\n${explain(error)}\n`);
    process.exitCode = 1;
  } finally {
    await stopAll();
  }
}
