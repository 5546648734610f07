import { ProcessContext } from '../../Command';
import { callAgent } from './callAgent';
import { ClientSettings } from './ClientSettings';
import { fail } from './fail';
import { unexpected } from './unexpected';

/** `consul kv export [-stale] [PREFIX]`. */
export function kvExport(
  context: ProcessContext,
  settings: ClientSettings,
  prefix: string,
  stale: boolean,
) {
  const path = `/v1/kv/${prefix}?recurse${stale ? '&stale' : ''}`;
  const failure = 'Error querying Consul agent';
  callAgent(context, settings, { method: 'GET', path, failure }, answer => {
    if (answer.status !== 200 && answer.status !== 404) {
      fail(context, unexpected(failure, answer));
      return;
    }
    const entries: any[] = answer.status === 404 ? [] : JSON.parse(answer.text);
    const exported = entries.map(({ Key, Flags, Value }) => ({
      key: Key,
      flags: Flags,
      value: Value ?? '',
    }));
    context.stdout(`${JSON.stringify(exported, undefined, '\t')}\n`);
    context.exit(0);
  });
}
