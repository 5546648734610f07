import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { AppUnderTest } from './AppUnderTest';
import { Api } from './backend/Api';
import { Backend, BackendOptions } from './backend/startBackend';
import { ClusterTool } from './cluster/ClusterTool';
import { OpenCluster } from './cluster/openCluster';
import { Creations } from './create/creations';
import { Scaffolder } from './create/Scaffolder';
import { Report, Skip } from './Report';

/** All are missing at first. */
export interface ConsulAccessFiles {
  tokenFile: string;
  repairTokenFile: string;
  snapshotTokenFile: string;
  caFile: string;
}

/** Where the backend stores backups, and the age identity that decrypts them. */
export interface BackupStore {
  directory: string;
  key: string;
}

/** What every stage works with. */
export interface Run extends Omit<OpenCluster, 'close'> {
  report: Report;
  api: Api;
  scaffolder: Scaffolder;
  /** All that is created, by templates that the backend's catalog has. */
  creations: Creations;
  apiServer: URL;
  /** Process id of the backend. */
  backendPid: number;
  /** What the backend logs. */
  backendLog: string;
  /** Starts another one with the same configuration; whoever asks for it stops it. */
  startBackend(options: BackendOptions): Promise<Backend>;
  checkout: string;
  /** Files with which the backend asks a Consul that wants a token. */
  access(ref: AppRef): ConsulAccessFiles;
  /** Gives the probing account its rights in one namespace. */
  allowProbing(namespace: string): Promise<void>;
  /** Gives them to the one that may look into few namespaces, and takes them again. */
  allowNarrowProbing(namespace: string): Promise<void>;
  forbidNarrowProbing(namespace: string): Promise<void>;
  /** Ends the token by which members of the read-only cluster are asked. */
  endProbeToken(): Promise<void>;
  /** Gives the backend a new one in the same file. */
  renewProbeToken(): Promise<void>;
  /** Lets the probing account connect to ports of pods. */
  allowConnecting(namespace: string): Promise<void>;
  /** Gives the repairing account its rights in one namespace. */
  allowRepairing(namespace: string): Promise<void>;
  /** Grants the ServiceAccount that creates apps its permissions in one namespace. */
  allowCreating(namespace: string): Promise<void>;
  /** Grants the backup ServiceAccount its permissions in one namespace. */
  allowBackingUp(namespace: string): Promise<void>;
  backupStore: BackupStore;
  /** Beginning of the names of this run's namespaces. */
  prefix: string;
}

/** The cluster as our backend knows it, with all rights of the read role. */
export const CLUSTER = 'real';

/** The same cluster by an account that may not read everything. */
export const NARROW_CLUSTER = 'narrow';

/** The same cluster by accounts with the roles of read.yaml and probe.yaml and no others; by this name nothing is created or repaired. */
export const READ_ONLY_CLUSTER = 'read-only';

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

/** The tool that makes things fail; skips the check where there is none. */
export function failuresOf(run: Run): ClusterTool {
  if (!run.tool) throw new Skip(run.noFailures);
  return run.tool;
}
