import { Command } from '../Command';

const SUBCOMMANDS = new Set([
  'force-leave',
  'info',
  'keygen',
  'kv',
  'leave',
  'members',
  'operator',
  'snapshot',
  'validate',
  'version',
]);

/**
 * The image's entry point, under an init that passes signals on: `agent` gets
 * the image's data directory, other commands of Consul run as they are.
 */
export const consulEntryPoint: Command = context =>
  context.spawn({
    argv: commandLine(context.argv.slice(1)),
    stdout: output => context.stdout(output),
    stderr: output => context.stderr(output),
    onExit: code => context.exit(code),
  });

function commandLine([first = '', ...rest]: readonly string[]): string[] {
  if (first === 'agent' || first.startsWith('-')) {
    return [
      ...['consul', 'agent'],
      '-data-dir=/consul/data',
      '-config-dir=/consul/config',
      ...(first === 'agent' ? rest : [first, ...rest]),
    ];
  }
  return SUBCOMMANDS.has(first) ? ['consul', first, ...rest] : [first, ...rest];
}
