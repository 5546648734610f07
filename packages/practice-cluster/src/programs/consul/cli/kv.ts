import { ProcessContext } from '../../Command';
import { AgentCall, callAgent } from './callAgent';
import { ClientSettings } from './ClientSettings';
import { fail } from './fail';
import { kvExport } from './kvExport';
import { unexpected } from './unexpected';

/** `consul kv get|put|delete|export`. */
export function kv(
  context: ProcessContext,
  args: readonly string[],
  settings: ClientSettings,
) {
  const [action, ...rest] = args;
  const [key, value] = rest.filter(arg => !/^-./.test(arg));
  const stale = rest.some(arg => /^--?stale$/.test(arg));
  if (action === 'export') {
    kvExport(context, settings, key ?? '', stale);
    return;
  }
  const recurse = rest.some(arg => /^--?recurse$/.test(arg));
  const keys = rest.some(arg => /^--?keys$/.test(arg));
  if (key === undefined && !recurse && !keys) {
    fail(context, 'Error! Missing KEY argument');
  } else if (action === 'get') {
    const what = (keys && 'keys') || (recurse && 'recurse') || '';
    get(context, settings, key ?? '', [what, stale ? 'stale' : '']);
  } else if (action === 'put') {
    const data = value === '-' ? context.stdin : Buffer.from(value ?? '');
    const done = `Success! Data written to: ${key}`;
    const failure = 'Error! Failed writing data';
    const call = { method: 'PUT' as const, path: key, body: data, failure };
    write(context, settings, call, done);
  } else if (action === 'delete') {
    const path = recurse ? `${key ?? ''}?recurse` : key;
    const done = recurse
      ? `Success! Deleted keys with prefix: ${key ?? ''}`
      : `Success! Deleted key: ${key}`;
    const failure = `Error! Failed deleting key ${key ?? ''}`;
    const call = { method: 'DELETE' as const, path, failure };
    write(context, settings, call, done);
  } else {
    fail(context, 'Usage: consul kv <get|put|delete|export> [options] [args]');
  }
}

function get(
  context: ProcessContext,
  settings: ClientSettings,
  key: string,
  query: readonly string[],
) {
  const recurse = query.includes('recurse');
  const keys = query.includes('keys');
  const path = `/v1/kv/${key}?${query.filter(Boolean).join('&')}`;
  const failure = 'Error querying Consul agent';
  const call = { method: 'GET' as const, path, failure };
  callAgent(context, settings, call, answer => {
    const { status, text } = answer;
    if (status === 404 && !recurse && !keys) {
      fail(context, `Error! No key exists at: ${key}`);
      return;
    }
    if (status !== 200 && status !== 404) {
      fail(context, unexpected(failure, answer));
      return;
    }
    const entries: any[] = status === 404 ? [] : JSON.parse(text);
    const decode = (value: string | null) =>
      Buffer.from(value ?? '', 'base64').toString('utf8');
    const lines = entries.map(entry => {
      if (keys) return String(entry);
      return recurse
        ? `${entry.Key}:${decode(entry.Value)}`
        : decode(entry.Value);
    });
    context.stdout(lines.map(line => `${line}\n`).join(''));
    context.exit(0);
  });
}

function write(
  context: ProcessContext,
  settings: ClientSettings,
  call: AgentCall,
  success: string,
) {
  const whole = { ...call, path: `/v1/kv/${call.path}` };
  callAgent(context, settings, whole, answer => {
    if (answer.status !== 200) {
      fail(context, unexpected(call.failure, answer));
      return;
    }
    context.stdout(`${success}\n`);
    context.exit(0);
  });
}
