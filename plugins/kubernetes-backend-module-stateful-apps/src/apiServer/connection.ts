import { toError } from '@backstage/errors';
import { SERVICEACCOUNT_CA_PATH } from '@backstage/plugin-kubernetes-common';
import {
  ClusterDetails,
  KubernetesCredential,
} from '@backstage/plugin-kubernetes-node';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { access, readFile } from 'node:fs/promises';
import { authProviderOf } from '../config/clusterSettings';
import { readPem } from '../config/readPem';

/** An API server's address, with the credential and TLS options for it. */
export interface Connection {
  url: string;
  headers: Record<string, string>;
  tls: {
    ca?: string;
    cert?: string;
    key?: string;
    rejectUnauthorized: boolean;
  };
}

/**
 * Connects as the Kubernetes plugin does: a `serviceAccount` cluster without a
 * token is the cluster that this process runs in, whatever its url.
 */
export async function connectionTo(
  cluster: ClusterDetails,
  credential: KubernetesCredential,
): Promise<Connection> {
  const headers: Record<string, string> =
    credential.type === 'bearer token'
      ? { authorization: `Bearer ${credential.token.trim()}` }
      : {};
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } =
    process.env;
  if (
    authProviderOf(cluster) === 'serviceAccount' &&
    !cluster.authMetadata.serviceAccountToken &&
    host &&
    (await isReadable(SERVICEACCOUNT_CA_PATH))
  ) {
    return {
      url: `https://${host.includes(':') ? `[${host}]` : host}:${port ?? 443}`,
      headers,
      tls: {
        ca: await readCa(SERVICEACCOUNT_CA_PATH),
        rejectUnauthorized: true,
      },
    };
  }
  const { caFile, caData } = cluster;
  const ca =
    (caFile && (await readCa(caFile))) ||
    (caData && decodeCaData(caData)) ||
    undefined;
  return {
    url: cluster.url,
    headers,
    tls: {
      ca,
      rejectUnauthorized: !cluster.skipTLSVerify,
      ...(credential.type === 'x509 client certificate' && {
        cert: credential.cert,
        key: credential.key,
      }),
    },
  };
}

/** Parsing a bundle takes too long to repeat for each request. */
const decodedCas = new Map<string, string>();

/** Unusable data must not become `undefined`, which would trust the public CAs. */
function decodeCaData(caData: string): string {
  const ca =
    decodedCas.get(caData) ??
    readPem('CERTIFICATE', Buffer.from(caData)) ??
    Buffer.from(caData, 'base64').toString('utf8');
  decodedCas.set(caData, ca);
  return ca;
}

async function isReadable(file: string): Promise<boolean> {
  return access(file).then(
    () => true,
    () => false,
  );
}

async function readCa(file: string): Promise<string> {
  try {
    return await readFile(file, 'utf8');
  } catch (error) {
    throw new GatewayError(
      'unreadable',
      `The cluster's caFile cannot be read: ${toError(error).message}`,
      { cause: error },
    );
  }
}

const LOOPBACK = /^(localhost|127(\.\d+){3}|\[::1\])$/;

/**
 * Whether only the API server can read the traffic: its certificate is
 * verified, or it is on loopback.
 */
export function isTlsVerified({ url, tls }: Connection): boolean {
  const { protocol, hostname } = new URL(url);
  return (
    LOOPBACK.test(hostname) || (protocol === 'https:' && tls.rejectUnauthorized)
  );
}
