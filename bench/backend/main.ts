import { writeFile } from 'node:fs/promises';
import { Session } from 'node:inspector/promises';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { writeHeapSnapshot } from 'node:v8';
import { createBackend } from '@backstage/backend-defaults';
import {
  coreServices,
  createBackendModule,
  createServiceFactory,
} from '@backstage/backend-plugin-api';
import { ConfigReader } from '@backstage/config';
import { createStatefulAppsPolicyModule } from '@stateful-apps/backstage-plugin-node';
import { freePort } from '../../scripts/lib/ports.mjs';
import { handleCalls } from '../processes/handleCalls';
import { BackendSettings, configFor } from './config';
import { signInModule } from './signIn';

/** The plugin's database writes, except those of the trends and of Backstage's own tables. */
let writes = 0;
/** All of the plugin's database queries. */
let queries = 0;

const writeCounter = createBackendModule({
  pluginId: 'stateful-apps',
  moduleId: 'write-counter',
  register: env =>
    env.registerInit({
      deps: { database: coreServices.database },
      async init({ database }) {
        (await database.getClient()).on('query', ({ sql }: { sql: string }) => {
          queries += 1;
          if (
            /^(insert|update|delete)/.test(sql) &&
            !/trend_hours|backstage_/.test(sql)
          )
            writes += 1;
        });
      },
    }),
});

/** Starts a Backstage backend and returns its URL. */
async function start(settings: BackendSettings): Promise<string> {
  const port = await freePort();
  const backend = createBackend();
  backend.add(
    createServiceFactory({
      service: coreServices.rootConfig,
      deps: {},
      factory: () => new ConfigReader(configFor(settings, port)),
    }),
  );
  backend.add(import('@backstage/plugin-catalog-backend'));
  backend.add(import('@backstage/plugin-kubernetes-backend'));
  if (settings.users) {
    backend.add(import('@backstage/plugin-auth-backend'));
    backend.add(signInModule);
    backend.add(import('@backstage/plugin-permission-backend'));
    backend.add(
      createStatefulAppsPolicyModule({
        adminGroups: [],
        fallback: 'allow-all',
        allowKubernetesTab: true,
      }),
    );
  }
  if (settings.side === 'plugin') {
    backend.add(writeCounter);
    backend.add(import('@stateful-apps/backstage-plugin-backend'));
    backend.add(
      import('@stateful-apps/backstage-plugin-kubernetes-backend-module'),
    );
  }
  await backend.start();
  return `http://127.0.0.1:${port}`;
}

/** Each recorded delay includes this interval. */
const DELAY_RESOLUTION_MS = 10;
let delays: ReturnType<typeof monitorEventLoopDelay>;
const inspector = new Session();

handleCalls({
  start,
  databaseQueries: () => queries,
  databaseWrites: () => writes,
  cpuSeconds: () => {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1e6;
  },
  heapBytes: () => {
    globalThis.gc?.();
    return process.memoryUsage().heapUsed;
  },
  // A histogram that is enabled again would record its pause as a delay.
  monitorDelay: () => {
    delays = monitorEventLoopDelay({ resolution: DELAY_RESOLUTION_MS });
    delays.enable();
  },
  longestDelayMs: () => Math.max(0, delays.max / 1e6 - DELAY_RESOLUTION_MS),
  delayP99Ms: () => {
    delays.disable();
    return Math.max(0, delays.percentile(99) / 1e6 - DELAY_RESOLUTION_MS);
  },
  startProfile: async () => {
    inspector.connect();
    await inspector.post('Profiler.enable');
    await inspector.post('Profiler.start');
  },
  writeProfile: async (file: string) => {
    const { profile } = await inspector.post('Profiler.stop');
    inspector.disconnect();
    await writeFile(file, JSON.stringify(profile));
  },
  writeHeapSnapshot,
});
