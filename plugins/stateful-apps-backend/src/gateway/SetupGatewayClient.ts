import {
  coreServices,
  createServiceFactory,
  createServiceRef,
} from '@backstage/backend-plugin-api';
import { AppEndpoint, AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  SetupConsulTokens,
  SetupCredential,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  AccessAttributes,
  gatewayRoute,
} from '@stateful-apps/backstage-plugin-node';
import { z } from 'zod';
import { malformedResponseError } from './errors';
import { GatewayConnection } from './GatewayConnection';

const MAX_BYTES = 64 * 1024;

/** One credential of one cluster. */
interface CredentialRef {
  cluster: string;
  credential: SetupCredential;
}

/** Tests a cluster's credentials, without changing anything. */
export interface SetupGateway {
  /** Reloads the credential, and throws unless the API server accepts it. */
  identify(
    ref: CredentialRef,
    signal: AbortSignal,
  ): Promise<{
    username?: string;
    isShared?: boolean;
    /** The API server's `Date` header. */
    date?: string;
  }>;

  /** Whether each permission is granted. Without a namespace, cluster-wide. */
  reviewAccess(
    ref: CredentialRef,
    review: { namespace?: string; permissions: AccessAttributes[] },
    signal: AbortSignal,
  ): Promise<boolean[]>;

  /** The Consul tokens that the gateway has for a server. With `test`, also what Consul says about them. */
  consulTokens(
    server: { ref: AppRef; pod: string; podUid: string; endpoint: AppEndpoint },
    options: { test: boolean; signal: AbortSignal },
  ): Promise<SetupConsulTokens>;
}

class SetupGatewayClient implements SetupGateway {
  constructor(private readonly connection: GatewayConnection) {}

  async identify(ref: CredentialRef, signal: AbortSignal) {
    const { username, isShared, date } = await this.connection.requestObject(
      {
        ...gatewayRoute('setupIdentity', { ...ref, use: ref.credential }),
        signal,
      },
      MAX_BYTES,
    );
    return {
      username: typeof username === 'string' ? username : undefined,
      isShared: isShared === true,
      date: typeof date === 'string' ? date : undefined,
    };
  }

  async reviewAccess(
    ...[ref, review, signal]: Parameters<SetupGateway['reviewAccess']>
  ): Promise<boolean[]> {
    const { namespace, permissions } = review;
    const { allowed } = await this.connection.requestObject(
      {
        ...gatewayRoute('setupAccessReviews', { ...ref, use: ref.credential }),
        query: { namespace },
        body: { permissions },
        signal,
      },
      MAX_BYTES,
    );
    const schema = z.array(z.boolean()).length(permissions.length);
    const parsed = schema.safeParse(allowed);
    if (parsed.success) return parsed.data;
    throw malformedResponseError('did not review every permission');
  }

  async consulTokens(
    ...[server, { test, signal }]: Parameters<SetupGateway['consulTokens']>
  ): Promise<SetupConsulTokens> {
    const { ref, pod, podUid: uid } = server;
    const { scheme, port, tlsPort, serverName } = server.endpoint;
    const answer = await this.connection.requestObject(
      {
        ...gatewayRoute('setupConsulTokens', { ...ref, pod }),
        query: { app: ref.name, uid, scheme, port, tlsPort, serverName, test },
        signal,
      },
      MAX_BYTES,
    );
    const { tokens } = answer;
    if (Array.isArray(tokens)) return { ...answer, tokens };
    throw malformedResponseError('did not list the Consul tokens');
  }
}

export const setupGatewayServiceRef = createServiceRef<SetupGateway>({
  id: 'stateful-apps.setup-gateway',
  defaultFactory: async service =>
    createServiceFactory({
      service,
      deps: { auth: coreServices.auth, discovery: coreServices.discovery },
      factory: deps => new SetupGatewayClient(GatewayConnection.create(deps)),
    }),
});
