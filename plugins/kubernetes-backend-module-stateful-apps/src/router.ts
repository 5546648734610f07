import {
  AuditorService,
  AuthService,
  HttpAuthService,
  LifecycleService,
  LoggerService,
  RootConfigService,
} from '@backstage/backend-plugin-api';
import { NotAllowedError } from '@backstage/errors';
import {
  AuthenticationStrategy,
  KubernetesClustersSupplier,
} from '@backstage/plugin-kubernetes-node';
import {
  FaultBoundary,
  preferOwnSettings,
  summarizeFault,
  parseCopyImage,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  GATEWAY_HEADER,
  GATEWAY_PATH,
  GATEWAY_ROUTES,
  GATEWAY_SUBJECT,
  GatewayRouteName,
} from '@stateful-apps/backstage-plugin-node';
import { Request, Router } from 'express';
import PromiseRouter from 'express-promise-router';
import { ApiServerClient } from './apiServer/ApiServerClient';
import { ClusterDirectory } from './config/ClusterDirectory';
import { readClusterSettings } from './config/clusterSettings';
import { CredentialSource } from './config/CredentialSource';
import {
  describeMissingToken,
  readWriteSettings,
  WRITE_USES,
  WriteConfig,
  WriteUse,
} from './config/writeSettings';
import { AppSecrets } from './consul/AppSecrets';
import { MemberClient } from './consul/MemberClient';
import { MemberTunnels } from './consul/tunnel/MemberTunnels';
import { HANDLERS } from './handlers';
import { GatewayContext } from './http/context';
import { sendFailure } from './http/responses';

/**
 * Admits only the stateful apps backend: no user, other plugin or external
 * caller. Throws errors of `@backstage/errors`.
 */
async function requireGatewayClient(
  httpAuth: HttpAuthService,
  request: Request,
): Promise<void> {
  const { principal } = await httpAuth.credentials(request, {
    allow: ['service'],
  });
  if (principal.subject !== GATEWAY_SUBJECT) {
    throw new NotAllowedError(
      `Only the service ${GATEWAY_SUBJECT} can use the gateway.`,
    );
  }
}

/**
 * The gateway's dependencies. The services are the Kubernetes plugin's, as one
 * of its modules receives them.
 *
 * @public
 */
export interface GatewayRouterOptions {
  /** From the options of the Kubernetes plugin's router factory. */
  clusterSupplier: KubernetesClustersSupplier;
  /** From the options of the Kubernetes plugin's router factory. */
  authStrategyMap: { [provider: string]: AuthenticationStrategy };
  config: RootConfigService;
  logger: LoggerService;
  auth: AuthService;
  httpAuth: HttpAuthService;
  auditor: AuditorService;
  /** Closes all streams when the backend shuts down. */
  lifecycle: LifecycleService;
}

/**
 * Creates the gateway's routes. Mount them at the root of the Kubernetes
 * plugin's router, before any body parser or compression. Use this function in
 * your own router factory if another module also needs that plugin's only
 * router slot.
 *
 * The routes admit only the service `plugin:stateful-apps`.  A mistake in the
 * `statefulApps` config disables the feature that it affects.
 *
 * @public
 */
export function createGatewayRouter(options: GatewayRouterOptions): Router {
  const { httpAuth, auth, logger, lifecycle, auditor } = options;
  const config = preferOwnSettings(options.config);
  const shutdown = new AbortController();
  const credentials = new CredentialSource(options.authStrategyMap, logger);
  const client = new ApiServerClient(credentials);
  const tunnels = new MemberTunnels(client);
  lifecycle.addShutdownHook(() => {
    shutdown.abort();
    tunnels.close();
    client.close();
  });
  const boundary = new FaultBoundary(options);
  const [create, repair, backup] = (
    ['create', 'repair', 'backup'] as const
  ).map(use => readUse(use, boundary, { ...options, config }));
  const off = { create: create.off, repair: repair.off, backup: backup.off };
  const context: GatewayContext = {
    directory: new ClusterDirectory({
      clusterSupplier: options.clusterSupplier,
      authStrategyMap: options.authStrategyMap,
      settings: boundary.attempt('cluster', () =>
        readClusterSettings(config, boundary, {
          create: create.clusters,
          repair: repair.clusters,
          backup: backup.clusters,
        }),
      ),
      faults: boundary.faults,
      auth,
      logger,
      config,
    }),
    credentials,
    client,
    tunnels,
    appSecrets: new AppSecrets(client),
    members: new MemberClient(client, tunnels),
    auditor,
    off,
    copyImage: parseCopyImage(
      // A dotted key would throw if the section is no object, and stop the Kubernetes plugin.
      config.getOptional<{ snapshots?: unknown }>('statefulApps')?.snapshots,
    ),
    shutdown: shutdown.signal,
  };

  const gateway = PromiseRouter();
  gateway.use(async (request, response) => {
    response.set({ [GATEWAY_HEADER]: 'v1', 'Cache-Control': 'no-store' });
    await requireGatewayClient(httpAuth, request);
    return 'next';
  });
  for (const [name, [method, path]] of Object.entries(GATEWAY_ROUTES)) {
    const serve = HANDLERS[name as GatewayRouteName];
    const verb = method.toLowerCase() as Lowercase<typeof method>;
    gateway[verb](path, async (request, response) => {
      try {
        await serve(context, request, response);
      } catch (error) {
        sendFailure(response, error);
      }
    });
  }

  const router = PromiseRouter();
  router.use(GATEWAY_PATH, gateway);
  return router;
}

function readUse(
  use: WriteUse,
  boundary: FaultBoundary,
  { config, logger }: GatewayRouterOptions,
): WriteConfig {
  const read = boundary.attempt(use, () => readWriteSettings(config, use));
  if (!read) return { off: summarizeFault(use), clusters: new Map() };
  if (read.off && config.getOptionalBoolean(`${WRITE_USES[use].path}.enabled`))
    logger.warn(read.off);
  for (const [cluster, { token }] of read.clusters) {
    if (!token)
      boundary.report('token', new Error(describeMissingToken(use, cluster)));
  }
  return read;
}
