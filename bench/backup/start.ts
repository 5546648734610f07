import { once } from 'node:events';
import { get } from 'node:http';
import { join } from 'node:path';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { AuthService, DiscoveryService } from '@backstage/backend-plugin-api';
import { DatabaseManager } from '@backstage/backend-defaults/database';
import { WinstonLogger } from '@backstage/backend-defaults/rootLogger';
import { ConfigReader } from '@backstage/config';
import { JsonObject } from '@backstage/types';
import { BackupTrigger } from '@stateful-apps/backstage-plugin-common';
import { testKey } from '../../plugins/stateful-apps-backend/src/consulBackups/repository/__testUtils__/keys';
import { createBackupStorage } from '../../plugins/stateful-apps-backend/src/consulBackups/repository/createBackupStorage';
import { BackupSlots } from '../../plugins/stateful-apps-backend/src/protection/scheduler/BackupSlots';
import { digestSnapshot } from '../../plugins/stateful-apps-backend/src/consulBackups/archive/contents';
import { RepairGatewayClient } from '../../plugins/stateful-apps-backend/src/gateway/RepairGatewayClient';
import { systemClock } from '../../plugins/stateful-apps-backend/src/lib/clock';
import { openDatabase } from '../../plugins/stateful-apps-backend/src/lib/database/openDatabase';
import { handleCalls } from '../processes/handleCalls';

const APP = { cluster: 'bench', namespace: 'bench', name: 'consul' };

export interface BackupFigures {
  ms: number;
  snapshotBytes: number;
  keys?: number;
  /** Resident memory of the process before the work, and its peak during it. */
  idleBytes: number;
  peakBytes: number;
  /** The longest time between two runs of a 1 ms timer. */
  blockedMs: number;
}

/**
 * Takes one backup in a separate process, so that no earlier run hides its
 * memory.
 */
async function backUp(options: {
  url: string;
  directory: string;
}): Promise<BackupFigures> {
  const { url, directory } = options;
  const repository = await openRepository(directory);
  async function* snapshot() {
    const [response] = await once(get(`${url}/v1/snapshot`), 'response');
    yield* response;
  }
  return measure(async () => {
    const manifest = await repository.save(
      { app: APP, setUid: 'bench', owners: [], trigger: 'manual', consul: {} },
      snapshot(),
    );
    return {
      snapshotBytes: manifest.snapshot.bytes,
      keys: manifest.counts?.keys,
    };
  });
}

/** Backs up each app at the same time. Each has its own cluster, so that they can use all slots. */
async function backUpAll(options: {
  url: string;
  directory: string;
  apps: number;
  trigger: BackupTrigger;
  store?: JsonObject;
}): Promise<BackupFigures> {
  const { url, directory, apps, trigger, store } = options;
  const repository = await openRepository(directory, store);
  const slots = new BackupSlots(systemClock);
  async function backUpOne(_: unknown, index: number) {
    const app = { ...APP, cluster: `bench-${index}` };
    const done = new AbortController();
    const slot = slots.take(app.cluster, trigger, done.signal);
    const [response] = await once(get(url), 'response');
    const manifest = await repository.save(
      { app, setUid: 'bench', owners: [], trigger, consul: {} },
      await slot.transfer(response),
    );
    done.abort();
    return manifest.snapshot.bytes;
  }
  return measure(async () => {
    const sizes = await Promise.all(Array.from({ length: apps }, backUpOne));
    return { snapshotBytes: Math.min(...sizes) };
  });
}

/** Verifies and restores the backup in `directory`, then reads both sides of the comparison. */
async function restore(options: {
  gatewayUrl: string;
  directory: string;
}): Promise<BackupFigures> {
  const repository = await openRepository(options.directory);
  const [backup] = await repository.list(APP);
  const gateway = RepairGatewayClient.create({
    discovery: {
      getBaseUrl: async () => options.gatewayUrl,
    } as unknown as DiscoveryService,
    auth: {
      getOwnServiceCredentials: async () => ({}),
      getPluginRequestToken: async () => ({ token: 'bench' }),
    } as unknown as AuthService,
  });
  const server = {
    cluster: 'bench',
    namespace: 'bench',
    pod: 'consul-0',
    podUid: 'bench',
    container: 'consul',
    dataPath: '/consul/data',
  };
  // A running backend has loaded its HTTP client long before a restore.
  await gateway.getObject({ ...APP, resource: 'statefulsets' });
  return measure(async () => {
    await repository.verify(backup);
    await gateway.load(server, 'snapshot', repository.read(backup));
    const saved = await digestSnapshot(repository.read(backup));
    const live = await digestSnapshot(gateway.save(server, 'snapshot'));
    const keys = [...saved.records.keys].filter(
      ([key, { digest }]) => live.records.keys.get(key)?.digest === digest,
    );
    return { snapshotBytes: backup.snapshot.bytes, keys: keys.length };
  });
}

async function openRepository(directory: string, store?: JsonObject) {
  const config = new ConfigReader({
    backend: {
      database: { client: 'better-sqlite3', connection: { directory } },
    },
    statefulApps: {
      backups: {
        keys: [testKey(1)],
        store: store ?? { directory: join(directory, 'store') },
      },
    },
  });
  const logger = WinstonLogger.create({});
  const lifecycle = { addStartupHook() {}, addShutdownHook() {} };
  const knex = await openDatabase(
    DatabaseManager.fromConfig(config).forPlugin('stateful-apps', {
      logger,
      lifecycle,
    }),
  );
  const { repository } = await createBackupStorage({
    config,
    knex,
    clock: systemClock,
    logger,
  });
  return repository;
}

async function measure(
  work: () => Promise<Pick<BackupFigures, 'snapshotBytes' | 'keys'>>,
): Promise<BackupFigures> {
  globalThis.gc?.();
  const idleBytes = process.memoryUsage.rss();
  let peakBytes = idleBytes;
  const sampler = setInterval(() => {
    peakBytes = Math.max(peakBytes, process.memoryUsage.rss());
  }, 10);
  const delays = monitorEventLoopDelay({ resolution: 1 });
  delays.enable();
  const started = performance.now();
  const result = await work();
  const ms = performance.now() - started;
  delays.disable();
  clearInterval(sampler);
  return { ...result, ms, idleBytes, peakBytes, blockedMs: delays.max / 1e6 };
}

handleCalls({ backUp, backUpAll, restore });
