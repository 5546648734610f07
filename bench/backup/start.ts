import { once } from 'node:events';
import { get } from 'node:http';
import { join } from 'node:path';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { DatabaseManager } from '@backstage/backend-defaults/database';
import { WinstonLogger } from '@backstage/backend-defaults/rootLogger';
import { ConfigReader } from '@backstage/config';
import { testKey } from '../../plugins/stateful-apps-backend/src/backups/repository/__testUtils__/keys';
import { createBackupStorage } from '../../plugins/stateful-apps-backend/src/backups/repository/createBackupStorage';
import { systemClock } from '../../plugins/stateful-apps-backend/src/lib/clock';
import { openDatabase } from '../../plugins/stateful-apps-backend/src/lib/database/openDatabase';
import { handleCalls } from '../processes/handleCalls';

export interface BackupFigures {
  ms: number;
  snapshotBytes: number;
  keys?: number;
  /** Resident memory of the process before the backup, and its peak during it. */
  idleBytes: number;
  peakBytes: number;
  /** The longest time between two runs of a 1 ms timer. */
  blockedMs: number;
}

/** Takes one backup in a process of its own, so that no earlier run hides its memory. */
async function backUp(options: {
  url: string;
  directory: string;
}): Promise<BackupFigures> {
  const { url, directory } = options;
  const config = new ConfigReader({
    backend: {
      database: { client: 'better-sqlite3', connection: { directory } },
    },
    statefulApps: {
      backups: {
        keys: [testKey(1)],
        store: { directory: join(directory, 'store') },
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
  async function* snapshot() {
    const [response] = await once(get(`${url}/v1/snapshot`), 'response');
    yield* response;
  }

  globalThis.gc?.();
  const idleBytes = process.memoryUsage.rss();
  let peakBytes = idleBytes;
  const sampler = setInterval(() => {
    peakBytes = Math.max(peakBytes, process.memoryUsage.rss());
  }, 10);
  const delays = monitorEventLoopDelay({ resolution: 1 });
  delays.enable();
  const started = performance.now();
  const manifest = await repository.save(
    {
      app: { cluster: 'bench', namespace: 'bench', name: 'consul' },
      setUid: 'bench',
      owners: [],
      trigger: 'manual',
      consul: {},
    },
    snapshot(),
  );
  const ms = performance.now() - started;
  delays.disable();
  clearInterval(sampler);
  return {
    ms,
    snapshotBytes: manifest.snapshot.bytes,
    keys: manifest.counts?.keys,
    idleBytes,
    peakBytes,
    blockedMs: delays.max / 1e6,
  };
}

handleCalls({ backUp });
