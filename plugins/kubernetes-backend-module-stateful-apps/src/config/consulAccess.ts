import { Config } from '@backstage/config';
import { FaultBoundary } from '@stateful-apps/backstage-plugin-common/internal';
import { readTextSetting, TextSetting } from './secretSetting';

/** An entry of a pod's `status.containerStatuses`. */
export interface ContainerStatus {
  name: string;
  containerID?: string;
  state?: { running?: object };
}

/**
 * How to reach Consul servers that require a token or a client certificate, or
 * whose certificate must be verified.
 */
export interface ConsulAccess {
  /** The config path, for error messages. */
  at: string;
  namespace: string;
  /** Their StatefulSet. */
  name: string;
  token?: TextSetting;
  /** Used only for repairs. */
  repairToken?: TextSetting;
  /** The management token that saves and restores snapshots. */
  snapshotToken?: TextSetting;
  /** Default: the CAs that Node.js trusts, which requires `serverName`. */
  ca?: TextSetting;
  clientCertificate?: { cert: TextSetting; key: TextSetting };
  /**
   * The name that the servers' certificates must have. Default: from the
   * manifest.
   */
  serverName?: string;
  /** Port of the HTTPS API. Default: from the manifest. */
  port?: number;
  /** Whether a token may go to servers that have no TLS. */
  allowPlainHttp: boolean;
  /** Throws unless the tokens may go to the pod's current containers. Runs for each connection. */
  confirmPod?: (containers: readonly ContainerStatus[]) => Promise<void>;
}

const DNS_NAME =
  /^(?=.{1,253}$)(?!.*\.\d+$)[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/i;

/**
 * Reads `consul` of one entry in `statefulApps.clusters`, without its invalid
 * entries.
 */
export function readConsulAccess(
  cluster: Config,
  path: string,
  boundary: FaultBoundary,
): ConsulAccess[] {
  const all: ConsulAccess[] = [];
  for (const config of cluster.getOptionalConfigArray('consul') ?? []) {
    boundary.attempt('consul-access', () => {
      const access = readOne(config, path);
      if (all.some(({ at }) => at === access.at)) {
        throw new Error(`${access.at} is listed twice`);
      }
      all.push(access);
    });
  }
  return all;
}

function readOne(config: Config, path: string): ConsulAccess {
  const namespace = config.getString('namespace');
  const name = config.getString('name');
  const at = `${path}.consul['${namespace}/${name}']`;
  const token = readTextSetting(config, 'token', at);
  const clientCertificate = readClientCertificate(config, at);
  const ca = readTextSetting(config, 'ca', at);
  const snapshotToken = readTextSetting(config, 'snapshotToken', at);
  if (!token && !snapshotToken && !clientCertificate && !ca) {
    throw new Error(
      `${at} requires a token, a clientCertificate or a ca. Remove the entry if the servers need none of them`,
    );
  }
  const serverName = config.getOptionalString('serverName');
  if (serverName && !DNS_NAME.test(serverName)) {
    throw new Error(`${at}.serverName '${serverName}' is not a DNS name`);
  }
  const allowPlainHttp = config.getOptionalBoolean('allowPlainHttp') ?? false;
  // Anyone who edits the manifest chooses the name in it, and public CAs sign
  // for any owner of a name.
  if (!ca && !serverName && !allowPlainHttp) {
    throw new Error(
      `${at} requires a ca, or the serverName in the servers' certificates. Otherwise anyone who can edit the StatefulSet could redirect the token`,
    );
  }
  return {
    at,
    namespace,
    name,
    token,
    repairToken: readTextSetting(config, 'repairToken', at),
    snapshotToken,
    clientCertificate,
    ca,
    serverName,
    port: config.getOptionalNumber('port'),
    allowPlainHttp,
  };
}

function readClientCertificate(
  access: Config,
  at: string,
): ConsulAccess['clientCertificate'] {
  const config = access.getOptionalConfig('clientCertificate');
  if (!config) return undefined;
  const where = `${at}.clientCertificate`;
  const cert = readTextSetting(config, 'cert', where);
  const key = readTextSetting(config, 'key', where);
  if (cert && key) return { cert, key };
  throw new Error(`${where} requires both cert and key`);
}
