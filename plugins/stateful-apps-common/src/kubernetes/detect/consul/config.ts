import { asFlag, asInteger, asList, asRecord } from '../../../lib/json';
import { TemplateContainer } from '../templateContainer';

/** The Consul settings that a pod template contains as configuration text. */
export interface ConsulConfig {
  server?: boolean;
  dataDir?: string;
  httpPort?: number;
  httpsPort?: number;
  caFile?: string;
  datacenter?: string;
  domain?: string;
  nodeName?: string;
  bootstrapExpect?: number;
  client?: string;
  encrypt?: boolean;
  acl?: boolean;
  /** Whether the agent is given a token. */
  token?: boolean;
  ui?: boolean;
  retryJoin?: string[];
  minQuorum?: number;
  leaveOnTerminate?: boolean;
  /**
   * Whether the configuration in env is unreadable, because it uses `valueFrom`
   * or is not JSON.
   */
  unreadable?: true;
}

function text(value: unknown): string | undefined {
  return typeof value === 'string' && value !== '' ? value : undefined;
}

/**
 * Reads the JSON in `CONSUL_LOCAL_CONFIG`, which Consul's images write to a
 * file. ConfigMaps are not read.
 */
export function readConsulConfig(container: TemplateContainer): ConsulConfig {
  const json = container.env.get('CONSUL_LOCAL_CONFIG');
  if (json === undefined) {
    return container.env.has('CONSUL_LOCAL_CONFIG') ? { unreadable: true } : {};
  }
  let parsed: unknown;
  try {
    parsed = JSON.parse(json);
  } catch {
    // HCL or an unrendered template is treated as unknown, like a ConfigMap.
    return { unreadable: true };
  }
  const config = asRecord(parsed);
  const ports = asRecord(config?.ports);
  const tls = asRecord(config?.tls);
  const acl = asRecord(config?.acl);
  return {
    server: asFlag(config?.server),
    dataDir: text(config?.data_dir),
    httpPort: asInteger(ports?.http),
    httpsPort: asInteger(ports?.https),
    caFile:
      text(asRecord(tls?.https)?.ca_file) ??
      text(asRecord(tls?.defaults)?.ca_file) ??
      text(config?.ca_file),
    datacenter: text(config?.datacenter),
    domain: text(config?.domain),
    nodeName: text(config?.node_name),
    bootstrapExpect: asInteger(config?.bootstrap_expect),
    client: text(config?.client_addr),
    encrypt: text(config?.encrypt) !== undefined || undefined,
    acl:
      asFlag(acl?.enabled) ?? (text(config?.acl_datacenter) ? true : undefined),
    token: Object.values(asRecord(acl?.tokens) ?? {}).some(text),
    ui: asFlag(asRecord(config?.ui_config)?.enabled) ?? asFlag(config?.ui),
    minQuorum: asInteger(asRecord(config?.autopilot)?.min_quorum),
    leaveOnTerminate: asFlag(config?.leave_on_terminate),
    retryJoin: asList(config?.retry_join, 16).filter(
      (item): item is string => typeof item === 'string',
    ),
  };
}

/** Whether env provides a token for the `consul` CLI. */
export function hasToken({ env }: Pick<TemplateContainer, 'env'>): boolean {
  return env.has('CONSUL_HTTP_TOKEN') || env.has('CONSUL_HTTP_TOKEN_FILE');
}
