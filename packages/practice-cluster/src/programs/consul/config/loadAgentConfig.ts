import { ContainerFiles } from '../../ContainerFiles';
import { AgentConfig } from '../AgentConfig';
import { AgentConfigError } from './AgentConfigError';
import { AgentFlags } from './AgentFlags';
import { loadTls } from './loadTls';
import { mergeConfig } from './mergeConfig';
import { parseConfig } from './parseConfig';
import { readConfigFiles } from './readConfigFiles';
import { SettingReader } from './SettingReader';

const HTTP_PORT = 8500;

/**
 * The settings of an agent: lists of flags, then files, then single flags, then
 * `-hcl`, with later values taking precedence. Throws {@link AgentConfigError}.
 */
export function loadAgentConfig(
  flags: AgentFlags,
  hostname: string,
  files: ContainerFiles,
): AgentConfig {
  const read = new SettingReader(
    mergeConfig([
      flags.lists,
      ...flags.configPaths.flatMap(path => readConfigFiles(path, files)),
      flags.values,
      ...flags.hcl.map((text, index) =>
        parseConfig(`flags-${index}.hcl`, false, text),
      ),
    ]),
  );
  const { dev } = flags;
  const server = dev || read.flag('server') === true;
  const dataDirectory = read.text('data_dir') ?? '';
  if (dataDirectory === '' && !dev) {
    throw new AgentConfigError('data_dir cannot be empty');
  }
  return {
    server,
    bootstrapExpect: bootstrapExpect(read, server, dev),
    dataDirectory,
    datacenter: read.text('datacenter') ?? 'dc1',
    nodeName: read.text('node_name') ?? hostname,
    clientAddress: read.text('client_addr') ?? '127.0.0.1',
    httpPort: read.number('ports.http') ?? HTTP_PORT,
    httpsPort: read.number('ports.https') ?? -1,
    retryJoin: read.texts('retry_join'),
    ui: dev || (read.flag('ui_config.enabled') ?? read.flag('ui') ?? false),
    dev,
    leaveOnTerminate: read.flag('leave_on_terminate') ?? !server,
    raftPreVoteDisabled: read.flag('raft_prevote_disabled') ?? false,
    gossipKey: gossipKey(read.text('encrypt')),
    rpcTls: loadTls(read, 'internal_rpc', files),
    httpsTls: loadTls(read, 'https', files),
    acl: {
      enabled: read.flag('acl.enabled') ?? false,
      deny: aclPolicy(read) === 'deny',
      initialManagement: read.text('acl.tokens.initial_management'),
      agentToken:
        read.text('acl.tokens.agent') ?? read.text('acl.tokens.default'),
    },
    autopilot: {
      cleanupDeadServers: read.flag('autopilot.cleanup_dead_servers') ?? true,
      minQuorum: read.number('autopilot.min_quorum') ?? 0,
    },
  };
}

function bootstrapExpect(
  read: SettingReader,
  server: boolean,
  dev: boolean,
): number {
  const expect = read.number('bootstrap_expect') ?? 0;
  const bootstrap = read.flag('bootstrap') === true;
  if (expect < 0) {
    throw new AgentConfigError(
      `bootstrap_expect cannot be ${expect}. Must be greater than or equal to zero`,
    );
  }
  if (expect > 0 && dev) {
    throw new AgentConfigError(
      "'bootstrap_expect > 0' not allowed in dev mode",
    );
  }
  if (expect > 0 && !server) {
    throw new AgentConfigError(
      "'bootstrap_expect > 0' requires 'server = true'",
    );
  }
  if (expect > 0 && bootstrap) {
    throw new AgentConfigError(
      "'bootstrap_expect > 0' and 'bootstrap = true' are mutually exclusive",
    );
  }
  return dev || bootstrap ? 1 : expect;
}

function gossipKey(text: string | undefined): string | undefined {
  if (text === undefined) return undefined;
  if (
    !/^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/.test(
      text,
    )
  ) {
    throw new AgentConfigError(
      'encrypt has invalid key: illegal base64 data at input byte 0',
    );
  }
  const bytes = Buffer.from(text, 'base64').length;
  if (![16, 24, 32].includes(bytes)) {
    throw new AgentConfigError(
      'Failed to configure keyring: Invalid key: key size must be 16, 24 or 32 bytes',
    );
  }
  return text;
}

function aclPolicy(read: SettingReader): string {
  const policy = read.text('acl.default_policy') ?? 'allow';
  if (policy === 'allow' || policy === 'deny') return policy;
  throw new AgentConfigError(
    `Failed to start Consul server: Unsupported default ACL policy: ${policy}`,
  );
}
