import { Command } from '../../Command';
import { finish } from '../../finish';
import { AgentConfigError } from '../config/AgentConfigError';
import { loadAgentConfig } from '../config/loadAgentConfig';

/** `consul validate [-quiet] PATH...`: reads configurations as an agent would. */
export const validate: Command = context => {
  const operands = context.argv.slice(2);
  const quiet = operands.some(operand => /^--?quiet$/.test(operand));
  const configPaths = operands.filter(operand => !operand.startsWith('-'));
  if (configPaths.length === 0) {
    return finish(context, 1, {
      stderr: 'Must specify at least one config file or directory\n',
    });
  }
  try {
    const flags = {
      lists: new Map(),
      configPaths,
      values: new Map(),
      hcl: [],
      dev: false,
    };
    loadAgentConfig(flags, context.pod.hostname, context.files);
  } catch (error) {
    if (!(error instanceof AgentConfigError)) throw error;
    return finish(context, 1, {
      stderr: `Config validation failed: ${error.message}\n`,
    });
  }
  return finish(context, 0, {
    stdout: quiet ? '' : 'Configuration is valid!\n',
  });
};
