import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { AppUnderTest } from './AppUnderTest';
import { Api } from './backend/Api';
import { CLUSTER, ConsulAccessFiles, BackupStore } from './backend/settings';
import { Backend, BackendOptions } from './backend/startBackend';
import { ClusterTool } from './cluster/ClusterTool';
import { OpenCluster } from './cluster/openCluster';
import { Creations } from './create/creations';
import { Scaffolder } from './create/Scaffolder';
import { Report, Skip } from './Report';

/** What every stage works with. */
export interface Run extends Omit<OpenCluster, 'close'> {
  report: Report;
  api: Api;
  scaffolder: Scaffolder;
  /** The apps to create, as templates in the backend's catalog. */
  creations: Creations;
  apiServer: URL;
  /** Process ID of the backend. */
  backendPid: number;
  /** The path of the backend's log. */
  backendLog: string;
  /**
   * Starts another backend with the same configuration. The caller must stop
   * it.
   */
  startBackend(options: BackendOptions): Promise<Backend>;
  checkout: string;
  /** The files that the backend uses to access a Consul cluster with ACLs. */
  access(ref: AppRef): ConsulAccessFiles;
  /** Grants the probe ServiceAccount its permissions in one namespace. */
  allowProbing(namespace: string): Promise<void>;
  /**
   * Grants or revokes the narrow probe ServiceAccount's permissions in one
   * namespace.
   */
  allowNarrowProbing(namespace: string): Promise<void>;
  forbidNarrowProbing(namespace: string): Promise<void>;
  /** Invalidates the probe token of the read-only cluster. */
  endProbeToken(): Promise<void>;
  /** Writes a new probe token to the same file. */
  renewProbeToken(): Promise<void>;
  /** Allows the probe ServiceAccount to connect to pod ports. */
  allowConnecting(namespace: string): Promise<void>;
  /** Grants the repair ServiceAccount its permissions in one namespace. */
  allowRepairing(namespace: string): Promise<void>;
  /** Grants the ServiceAccount that creates apps its permissions in one namespace. */
  allowCreating(namespace: string): Promise<void>;
  /** Grants the backup ServiceAccount its permissions in one namespace. */
  allowBackingUp(namespace: string): Promise<void>;
  backupStore: BackupStore;
  /** The prefix of this run's namespaces. */
  prefix: string;
}

export function namespaceOf(run: Run, app: AppUnderTest): string {
  return `${run.prefix}-${app.namespace}`;
}

export function refOf(run: Run, app: AppUnderTest): AppRef {
  return {
    cluster: app.cluster ?? CLUSTER,
    namespace: namespaceOf(run, app),
    name: app.statefulSet,
  };
}

/** The driver that injects failures. Skips the check if there is none. */
export function failuresOf(run: Run): ClusterTool {
  if (!run.tool) throw new Skip(run.noFailures);
  return run.tool;
}

/** The database that `npm run test:cluster` has started. Skips the check if there is none. */
export function requirePostgres(): string {
  const [, url] =
    Object.entries(process.env).find(([name]) =>
      /^BACKSTAGE_TEST_DATABASE_POSTGRES\d+_CONNECTION_STRING$/.test(name),
    ) ?? [];
  if (!url) throw new Skip('No PostgreSQL is installed.');
  return url;
}
