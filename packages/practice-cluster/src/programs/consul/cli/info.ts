import { ProcessContext } from '../../Command';
import { ClientSettings } from './ClientSettings';
import { readAgent } from './readAgent';

/** `consul info`. */
export function info(
  context: ProcessContext,
  _: readonly string[],
  settings: ClientSettings,
) {
  readAgent(
    context,
    settings,
    '/v1/agent/self',
    'Error querying agent',
    ({ Stats }: { Stats: Record<string, Record<string, string>> }) => {
      for (const section of Object.keys(Stats).sort()) {
        context.stdout(`${section}:\n`);
        for (const name of Object.keys(Stats[section]).sort()) {
          context.stdout(`\t${name} = ${Stats[section][name]}\n`);
        }
      }
      context.exit(0);
    },
  );
}
