import { AgentConfigError } from './AgentConfigError';
import { AgentFlags } from './AgentFlags';
import { ConfigTree, ConfigValue } from './ConfigTree';
import { FlagError } from './FlagError';

type FlagKind = 'switch' | 'text' | 'number' | 'list' | 'path' | 'hcl';

/** Maps each flag to its kind and setting. */
const FLAGS: ReadonlyMap<string, readonly [FlagKind, string]> = new Map<
  string,
  readonly [FlagKind, string]
>([
  ['advertise', ['text', 'advertise_addr']],
  ['bind', ['text', 'bind_addr']],
  ['bootstrap', ['switch', 'bootstrap']],
  ['bootstrap-expect', ['number', 'bootstrap_expect']],
  ['client', ['text', 'client_addr']],
  ['config-dir', ['path', '']],
  ['config-file', ['path', '']],
  ['data-dir', ['text', 'data_dir']],
  ['datacenter', ['text', 'datacenter']],
  ['dev', ['switch', 'dev']],
  ['disable-host-node-id', ['switch', 'disable_host_node_id']],
  ['domain', ['text', 'domain']],
  ['encrypt', ['text', 'encrypt']],
  ['hcl', ['hcl', '']],
  ['http-port', ['number', 'ports.http']],
  ['https-port', ['number', 'ports.https']],
  ['log-level', ['text', 'log_level']],
  ['node', ['text', 'node_name']],
  ['retry-join', ['list', 'retry_join']],
  ['server', ['switch', 'server']],
  ['ui', ['switch', 'ui']],
]);

/** Reads the arguments of `consul agent`. Throws {@link FlagError} and {@link AgentConfigError}. */
export function parseAgentFlags(args: readonly string[]): AgentFlags {
  const lists = new Map<string, string[]>();
  const values: ConfigTree = new Map();
  const configPaths: string[] = [];
  const hcl: string[] = [];
  for (let at = 0; at < args.length; at += 1) {
    const match = /^--?([A-Za-z][\w-]*)(?:=([\s\S]*))?$/.exec(args[at]);
    if (!match) {
      throw new AgentConfigError(
        `Unexpected extra arguments: [${args.slice(at).join(' ')}]`,
      );
    }
    const [, name, inline] = match;
    const flag = FLAGS.get(name);
    if (!flag) {
      throw new FlagError(`flag provided but not defined: -${name}`);
    }
    const [kind, setting] = flag;
    if (kind === 'switch') {
      values.set(setting, parseSwitch(name, inline ?? 'true'));
      continue;
    }
    const value = inline ?? args[(at += 1)];
    if (value === undefined) {
      throw new FlagError(`flag needs an argument: -${name}`);
    }
    if (kind === 'path') configPaths.push(value);
    else if (kind === 'hcl') hcl.push(value);
    else if (kind === 'list') {
      lists.set(setting, [...(lists.get(setting) ?? []), value]);
    } else {
      setAt(
        values,
        setting,
        kind === 'text' ? value : parseNumber(name, value),
      );
    }
  }
  const dev = values.get('dev') === true;
  values.delete('dev');
  return { lists, configPaths, values, hcl, dev };
}

/** `a.b` is the setting `b` of the block `a`. */
function setAt(tree: ConfigTree, setting: string, value: ConfigValue) {
  const [block, inner] = setting.split('.');
  if (inner === undefined) {
    tree.set(block, value);
    return;
  }
  const before = tree.get(block);
  const entries = before instanceof Map ? before : new Map();
  tree.set(block, entries.set(inner, value));
}

function parseSwitch(name: string, text: string): boolean {
  if (/^(1|t|true)$/i.test(text)) return true;
  if (/^(0|f|false)$/i.test(text)) return false;
  throw new FlagError(
    `invalid boolean value "${text}" for -${name}: parse error`,
  );
}

function parseNumber(name: string, text: string): number {
  if (/^[+-]?\d+$/.test(text)) return Number(text);
  throw new FlagError(
    `invalid value "${text}" for flag -${name}: strconv.Atoi: parsing "${text}": invalid syntax`,
  );
}
