import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { ChildProcess, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdtemp, open, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { testKey } from '../../../plugins/stateful-apps-backend/src/consulBackups/repository/__testUtils__/keys';
import { freePort } from '../../../scripts/lib/ports.mjs';
import { Accounts } from '../cluster/accounts';
import { Connection } from '../cluster/connection';
import { Creations } from '../create/creations';
import { eventually, Final } from '../settle';
import { Api } from './Api';
import { BackupStore, CLUSTER, ConsulAccessFiles } from './settings';
import { writeConfig } from './writeConfig';

/** A running backend. */
export interface Backend {
  api: Api;
  pid: number;
  logFile: string;
  /** A restart reads it again. */
  configFile: string;
  access(ref: AppRef): ConsulAccessFiles;
  /** Holds the probe token of the read-only cluster. */
  probeTokenFile: string;
  backupStore: BackupStore;
  /** Replaces the process, without waiting for its start. Requires `isRestartable`. */
  restart(): Promise<void>;
  stop(): Promise<void>;
}

/** The settings that differ between several backends. */
export interface BackendOptions {
  /**
   * Connection string of a PostgreSQL database, which backends can share.
   * Default: SQLite.
   */
  database?: string;
  /** Distinguishes its log from those of other backends. */
  name?: string;
  /** Replace the run's namespaces for creation, repairs and backups. */
  namespaces?: string[];
  repaired?: string[];
  backedUp?: string[];
  useAppSecrets?: boolean;
  chartSecretNamespaces?: string[];
  /** Replaces the apps that have an entry with a `snapshotToken`. */
  restored?: AppRef[];
  /** Limits the guest to the permissions of an app's owner. */
  isGuestPlainOwner?: boolean;
  /** Where SQLite's files outlive the backend. */
  databaseDirectory?: string;
  isRestartable?: boolean;
  /** Stops it at once, because the caller needs only its settings. */
  isUnused?: boolean;
  /** Configures the label that the admission rules require. Default: `true`. */
  hasDefaultLabel?: boolean;
  /** The only clusters to watch. Default: all. */
  watched?: string[];
  /** Further config. Its lists are appended. */
  configs?: object[];
}

/** The stop function of each started backend. */
const stops: Array<() => Promise<void>> = [];

/**
 * Stops the backends that an aborted run has left, and deletes their tokens.
 */
export async function stopBackends(): Promise<void> {
  await Promise.all(stops.map(stop => stop()));
}

/**
 * Starts `packages/backend` as a separate process and waits until it knows the
 * cluster.
 */
export async function startBackend(
  checkout: string,
  settings: {
    connection: Connection;
    accounts: Accounts;
    creations: Creations;
    /** Where apps may be created. */
    namespaces: string[];
    /** Where apps may be repaired. */
    repaired: string[];
    /** Namespaces whose apps can be backed up. */
    backedUp: string[];
    /** Consul clusters that require an ACL token. */
    guarded: AppRef[];
    /** Consul clusters that have a `snapshotToken` and no `repairToken`. */
    restored: AppRef[];
  } & BackendOptions,
): Promise<Backend> {
  const directory = await mkdtemp(join(tmpdir(), 'stateful-apps-test-'));
  const logName = `stateful-apps-test-${settings.name ?? 'backend'}.log`;
  const logFile = join(tmpdir(), logName);
  const port = await freePort();
  const token = randomBytes(24).toString('base64url');
  const access = ({ namespace, name }: AppRef) => ({
    tokenFile: join(directory, `${namespace}-${name}.token`),
    repairTokenFile: join(directory, `${namespace}-${name}.repairToken`),
    snapshotTokenFile: join(directory, `${namespace}-${name}.snapshotToken`),
    caFile: join(directory, `${namespace}-${name}.crt`),
  });
  const probeTokenFile = join(directory, 'probe.token');
  const backupStore = {
    directory: join(directory, 'backups'),
    key: testKey(1),
  };
  const config = await writeConfig(directory, {
    port,
    token,
    probeTokenFile,
    backupStore,
    consul: [
      ...settings.guarded.map(ref => ({
        ...ref,
        ...access(ref),
        snapshotTokenFile: undefined,
      })),
      ...settings.restored.map(ref => ({
        ...ref,
        ...access(ref),
        repairTokenFile: undefined,
      })),
    ],
    ...(settings.isRestartable && {
      databaseDirectory: join(directory, 'database'),
    }),
    ...settings,
  });
  const log = await open(logFile, 'w');
  const launch = () =>
    spawn(
      process.execPath,
      [
        '--require',
        require.resolve('@backstage/cli-node/config/nodeTransform.cjs', {
          paths: [require.resolve('@backstage/cli/package.json')],
        }),
        'src/index.ts',
        '--config',
        config,
      ],
      {
        cwd: join(checkout, 'packages', 'backend'),
        env: { ...process.env, NODE_ENV: 'development' },
        stdio: ['ignore', log.fd, log.fd],
      },
    );
  let child = launch();
  let restarted: Promise<void> | undefined;
  const restart = () => {
    restarted ??= ended(child).then(() => {
      child = launch();
      restarted = undefined;
    });
    return restarted;
  };
  let stopped: Promise<void> | undefined;
  const stop = () => {
    stopped ??= ended(child)
      .then(() => log.close())
      .then(() => rm(directory, { recursive: true, force: true }));
    return stopped;
  };
  stops.push(stop);
  const api = new Api(`http://127.0.0.1:${port}`, token);
  const backend = {
    api,
    pid: child.pid!,
    logFile,
    configFile: config,
    access,
    probeTokenFile,
    backupStore,
    restart,
    stop,
  };
  if (settings.isUnused) return stop().then(() => backend);
  try {
    await eventually(300_000, async () => {
      if (child.exitCode !== null) {
        throw new Final(
          new Error(`The backend ended with code ${child.exitCode}.`),
        );
      }
      const { clusters } = await api.apps('limit=1');
      const cluster = clusters.find(({ name }) => name === CLUSTER);
      if (cluster?.state !== 'live') {
        throw new Error(
          `The cluster is ${cluster?.state ?? 'not known'}: ${cluster?.message ?? 'no reason is given'}`,
        );
      }
    });
  } catch (error) {
    await stop();
    throw new Error(`${(error as Error).message} Its log is ${logFile}.`);
  }
  return backend;
}

async function ended(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const exit = new Promise(resolve => child.once('exit', resolve));
  const force = setTimeout(() => child.kill('SIGKILL'), 15_000);
  child.kill('SIGTERM');
  // A suspended process handles the signal only once it resumes.
  child.kill('SIGCONT');
  await exit;
  clearTimeout(force);
}
