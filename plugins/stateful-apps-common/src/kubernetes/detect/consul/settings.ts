import { cleanText } from '../../../lib/text';
import { redactJoinAddress } from '../../../members/consul/values';
import { DetectedSetting } from '../../../model';
import { hasToken } from './config';
import { dataDirectory, DataDirectoryOptions } from './dataDirectory';
import { ConsulEndpoint } from './endpoint';
import { aclInHcl, readHcl } from './hcl';

/** Formats a boolean setting for display. */
export function formatEnabled(on: boolean | undefined): string | undefined {
  if (on === undefined) return undefined;
  return on ? 'enabled' : 'off';
}

type Source = DetectedSetting['source'];
type Candidate = [Source, string | number | boolean | undefined];

const VALUE_LENGTH = 128;
const COMPUTED = 'computed when the container starts';
const USUAL_NAME = 'server.dc1.consul';
const DNS_NAME =
  /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;

function wholeNumber(value: string | undefined): number | undefined {
  return value !== undefined && /^\d{1,4}$/.test(value)
    ? Number(value)
    : undefined;
}

function join(value: string | undefined): string[] | undefined {
  return value ? [value] : undefined;
}

/**
 * The name in server certificates; `undefined` if it is the default or is
 * computed at startup.
 */
function serverNameOf(
  datacenter: string | undefined,
  domain: string | undefined,
): string | undefined {
  const zone = (domain ?? 'consul').replace(/\.$/, '');
  const name = `server.${datacenter ?? 'dc1'}.${zone}`.toLowerCase();
  return name !== USUAL_NAME && DNS_NAME.test(name) ? name : undefined;
}

/** What the settings are read from. */
export interface ConsulSettingsOptions extends DataDirectoryOptions {
  endpoint: ConsulEndpoint;
  /** Configuration sources that are not read. */
  unread: readonly string[];
}

/**
 * Consul's settings, each with its source. Precedence: arguments,
 * configuration, env, ports, defaults. Secrets appear only as `set`. No default
 * is reported if an unread source could override it.
 */
export function consulSettings(options: ConsulSettingsOptions): {
  settings: DetectedSetting[];
  dataDir?: string;
  bootstrapExpect?: number;
  serverName?: string;
} {
  const { container, flags, config, endpoint, unread, image } = options;
  const hcl = readHcl(flags.get('hcl') ?? []);
  const env = (name: string) =>
    image === 'bitnami' ? container.env.get(name) : undefined;
  const hasEnv = (name: string) =>
    image === 'bitnami' && container.env.has(name);
  const settings: DetectedSetting[] = [];
  const add = (name: string, candidates: Candidate[]): string | undefined => {
    for (const [source, candidate] of candidates) {
      if (candidate === undefined || candidate === '') continue;
      if (source === 'default' && unread.length > 0) continue;
      const value = cleanText(String(candidate), VALUE_LENGTH);
      settings.push({ name, value, source });
      return value;
    }
    return undefined;
  };

  const data = dataDirectory(options);
  add('data-dir', data ? [data] : []);
  add('scheme', [[endpoint.source, endpoint.scheme]]);
  add(`${endpoint.scheme}-port`, [[endpoint.source, endpoint.port]]);
  if (endpoint.tls) {
    add('https-port', [[endpoint.tls.source, endpoint.tls.port]]);
  }
  add('ca-file', [
    ['args', hcl.get('tls.https.ca_file')],
    ['args', hcl.get('tls.defaults.ca_file')],
    ['args', hcl.get('ca_file')],
    ['config', config.caFile],
    ['env', container.env.get('CONSUL_CACERT')],
  ]);
  const datacenter = add('datacenter', [
    ['args', flags.get('datacenter')?.at(-1)],
    ['args', hcl.get('datacenter')],
    ['config', config.datacenter],
    ['env', env('CONSUL_DATACENTER')],
  ]);
  const domain = add('domain', [
    ['args', flags.get('domain')?.at(-1)],
    ['args', hcl.get('domain')],
    ['config', config.domain],
    ['env', env('CONSUL_DOMAIN')],
  ]);
  add('node', [
    ['args', flags.get('node')?.at(-1)],
    ['config', config.nodeName],
    ['env', env('CONSUL_NODE_NAME')],
    ['env', hasEnv('CONSUL_NODE_NAME') ? COMPUTED : undefined],
  ]);

  const expectFlag = flags.get('bootstrap-expect')?.at(-1);
  const expects: Array<[Source, number | undefined]> = [
    ['args', wholeNumber(expectFlag)],
    ['args', wholeNumber(hcl.get('bootstrap_expect'))],
    ['config', config.bootstrapExpect],
    ['env', wholeNumber(env('CONSUL_BOOTSTRAP_EXPECT'))],
  ];
  add('bootstrap-expect', [...expects, ['args', expectFlag && COMPUTED]]);
  add('retry-join', [
    ['args', redactJoinAddress(flags.get('retry-join') ?? [])],
    ['config', redactJoinAddress(config.retryJoin ?? [])],
    ['env', redactJoinAddress(join(env('CONSUL_RETRY_JOIN')) ?? [])],
    ['env', redactJoinAddress(join(env('CONSUL_RETRY_JOIN_ADDRESS')) ?? [])],
  ]);
  add('encrypt', [
    ['args', flags.has('encrypt') ? 'set' : undefined],
    ['config', config.encrypt ? 'set' : undefined],
    ['env', hasEnv('CONSUL_GOSSIP_ENCRYPTION_KEY') ? 'set' : undefined],
  ]);
  add('acl', [
    ['args', formatEnabled(aclInHcl(hcl))],
    ['config', formatEnabled(config.acl)],
  ]);
  const isTokenInHcl = [...hcl].some(
    ([path, value]) => path.startsWith('acl.tokens.') && value !== '',
  );
  add('token', [
    ['args', isTokenInHcl ? 'set' : undefined],
    ['config', config.token ? 'set' : undefined],
    ['env', hasToken(container) ? 'set' : undefined],
  ]);
  add('client', [
    ['args', flags.get('client')?.at(-1)],
    ['args', hcl.get('client_addr')],
    ['config', config.client],
    ['env', env('CONSUL_CLIENT_LAN_ADDRESS')],
    ['image', image === 'bitnami' ? '0.0.0.0' : undefined],
    ['default', '127.0.0.1'],
  ]);
  add('ui', [
    ['args', flags.get('ui')?.at(-1)],
    ['config', config.ui],
    ['env', env('CONSUL_UI') ?? env('CONSUL_ENABLE_UI')],
  ]);
  const files = [
    ...(flags.get('config-dir') ?? []),
    ...(flags.get('config-file') ?? []),
  ];
  add('config files', [
    ['args', files.length > 0 ? `not read: ${files.join(', ')}` : undefined],
  ]);

  const bootstrapExpect = expects.find(([, value]) => value !== undefined)?.[1];
  const serverName = serverNameOf(datacenter, domain);
  return {
    settings,
    ...(serverName && { serverName }),
    ...(data && { dataDir: data[1] }),
    ...(bootstrapExpect !== undefined && { bootstrapExpect }),
  };
}
