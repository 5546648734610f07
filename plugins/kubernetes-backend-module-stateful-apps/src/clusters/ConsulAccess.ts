import { TextSetting } from './TextSetting';

/** How Consul servers are asked that want a token or a client certificate, or have to prove who they are. */
export interface ConsulAccess {
  /** Where it is configured, as a person would look for it. */
  at: string;
  namespace: string;
  /** Their StatefulSet. */
  name: string;
  token?: TextSetting;
  /** The token by which they are repaired; it is used for nothing else. */
  repairToken?: TextSetting;
  /** The management token that saves and restores snapshots. */
  snapshotToken?: TextSetting;
  /** Left out, the authorities that Node.js trusts; `serverName` is set then. */
  ca?: TextSetting;
  clientCertificate?: { cert: TextSetting; key: TextSetting };
  /** The name that certificates have to have; left out, what the manifest tells. */
  serverName?: string;
  /** Port of the HTTPS API; left out, what the manifest tells. */
  port?: number;
  /** Whether a token may go to servers that have no TLS. */
  allowPlainHttp: boolean;
}
