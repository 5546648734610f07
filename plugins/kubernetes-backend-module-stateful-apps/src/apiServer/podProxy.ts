import { ClusterDetails } from '@backstage/plugin-kubernetes-node';
import {
  GatewayError,
  MemberOperation,
} from '@stateful-apps/backstage-plugin-node';
import { ClusterSettings } from '../config/clusterSettings';
import { ApiServerClient } from './ApiServerClient';
import { readBody, tooLargeError } from './body';
import { errorFromStatus } from './errors';
import { podProxyPath } from './paths';
import { isKubernetesStatus } from './status';

/** What each operation asks a member. */
export const memberPaths: Readonly<
  Record<
    MemberOperation,
    {
      segments: readonly string[];
      query?: Readonly<Record<string, string>>;
      /** Told to whoever asks, also where access is controlled. */
      isPublic?: true;
    }
  >
> = {
  'consul-status-leader': {
    segments: ['v1', 'status', 'leader'],
    isPublic: true,
  },
  'consul-status-peers': {
    segments: ['v1', 'status', 'peers'],
    isPublic: true,
  },
  'consul-agent-members': { segments: ['v1', 'agent', 'members'] },
  'consul-agent-self': { segments: ['v1', 'agent', 'self'] },
  // `stale` makes the server answer from its own state, with or without a leader.
  'consul-raft-configuration': {
    segments: ['v1', 'operator', 'raft', 'configuration'],
    query: { stale: '' },
  },
  'consul-autopilot-health': {
    segments: ['v1', 'operator', 'autopilot', 'health'],
  },
  'consul-autopilot-configuration': {
    segments: ['v1', 'operator', 'autopilot', 'configuration'],
  },
  'web-page': { segments: [''], isPublic: true },
};

/** One question to one member. */
export interface MemberProxyRequest {
  cluster: ClusterDetails;
  settings: ClusterSettings;
  namespace: string;
  /** Its StatefulSet. */
  app: string;
  pod: string;
  uid: string;
  scheme: 'http' | 'https';
  port: number;
  /** Port at which the same is served by TLS, where that is known. */
  tlsPort?: number;
  /** The name in its certificate, where that is known. */
  serverName?: string;
  /** The path for `web-page`, checked by `isWebPath`. */
  path?: string;
  operation: MemberOperation;
  timeoutMs: number;
  maxBytes: number;
  signal: AbortSignal;
}

export interface MemberProxyResponse {
  status: number;
  contentType?: string;
  body: Buffer;
}

/** What the API server's own words may have above what is wanted of a member's. */
const MAX_FAILURE = 16 * 1024;

/**
 * Asks through the API server's proxy, and tells the member's answers from the
 * proxy's own.
 *
 * Nothing in an answer proves whose it is: headers of both pass the proxy
 * alike, and a member may answer with a Status of Kubernetes' own form. What
 * follows from one is therefore limited. That the credential is rejected is
 * believed only where the API server says so of a path that no member serves;
 * every other Status, be it a member's or the API server's, says of this member
 * alone that it was not reached.
 */
export async function requestMember(
  client: ApiServerClient,
  question: MemberProxyRequest,
): Promise<MemberProxyResponse> {
  const answer = await requestOnce(client, question);
  if (!answer.isUnauthorized) return answer;
  await requireCredential(client, question);
  // The credential is good by now: whoever still rejects it is the member.
  return requestOnce(client, question);
}

/** The path and query that an operation requests. */
export function requestOf({ operation, path }: MemberProxyRequest): {
  path: readonly string[];
  query?: Readonly<Record<string, string>>;
} {
  const { segments, query } = memberPaths[operation];
  const isCustom = operation === 'web-page' && path;
  return { path: isCustom ? path.slice(1).split('/') : segments, query };
}

/** Throws `unauthorized` where the API server itself rejects the credential, also a new one. */
async function requireCredential(
  client: ApiServerClient,
  { cluster, settings, timeoutMs, signal }: MemberProxyRequest,
): Promise<void> {
  try {
    await client.request(
      {
        cluster,
        settings,
        use: 'probe',
        segments: ['version'],
        headers: { accept: 'application/json' },
        headTimeoutMs: timeoutMs,
        signal,
      },
      async response => response.destroy(),
    );
  } catch (error) {
    // Whoever may not read the version has a credential that is known.
    if (error instanceof GatewayError && error.reason === 'forbidden') return;
    throw error;
  }
}

async function requestOnce(
  client: ApiServerClient,
  question: MemberProxyRequest,
): Promise<MemberProxyResponse & { isUnauthorized: boolean }> {
  const { path: segments, query } = requestOf(question);
  const proxy = podProxyPath(question);
  return client.exchange(
    {
      cluster: question.cluster,
      settings: question.settings,
      use: 'probe',
      segments: [...proxy, ...segments],
      query,
      headers: { accept: '*/*', 'accept-encoding': 'identity' },
      headTimeoutMs: question.timeoutMs,
      signal: question.signal,
    },
    async response => {
      const status = response.statusCode ?? 0;
      const body = await readBody(
        response,
        status < 400 ? question.maxBytes : MAX_FAILURE + question.maxBytes,
      );
      const isStatus = status >= 400 && isKubernetesStatus(body);
      if (isStatus && status !== 401) {
        const failure = errorFromStatus(response, body, {
          cluster: question.cluster,
          settings: question.settings,
          use: 'probe',
        });
        if (failure.reason !== 'server-error') throw failure;
        throw new GatewayError('unreachable', failure.message, { status });
      }
      if (!isStatus && body.length > question.maxBytes)
        throw tooLargeError(question.maxBytes);
      const contentType = response.headers['content-type'];
      return {
        status,
        contentType,
        isUnauthorized: isStatus,
        body: contentType?.startsWith('text/html')
          ? withoutProxyPath(body, proxy)
          : body,
      };
    },
  );
}

/**
 * The API server puts the proxy's path before each absolute link of a page, so
 * that pages of two members differ though the members serve the same.
 */
function withoutProxyPath(body: Buffer, proxy: string[]): Buffer {
  return Buffer.from(
    body.toString('utf8').replaceAll(`/${proxy.join('/')}/`, '/'),
  );
}
