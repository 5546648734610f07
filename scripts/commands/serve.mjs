import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { stopAll } from '../lib/children.mjs';
import { cache, root } from '../lib/paths.mjs';
import { checkPorts } from '../lib/ports.mjs';
import { Problem } from '../lib/Problem.mjs';
import { readOptions, readPort } from '../lib/readOptions.mjs';
import { practiceClusters } from '../stack/practiceClusters.mjs';
import { startBackend } from '../stack/startBackend.mjs';
import { waitUntilReady } from '../stack/waitUntilReady.mjs';
import { whileRunning } from '../stack/whileRunning.mjs';
import { writeConfig } from '../stack/writeConfig.mjs';

/** Starts a practice cluster for each name, with its files in a folder of that name. */
async function namedClusters(folder, names) {
  const started = await Promise.all(
    names.map(name =>
      practiceClusters({ folder: join(folder, name), port: 0 }),
    ),
  );
  return {
    clusters: names.map((name, at) => ({
      ...started[at].clusters[0],
      name,
      title: name,
    })),
    programs: Object.fromEntries(
      names.map((name, at) => [
        `Cluster ${name}`,
        Object.values(started[at].programs)[0],
      ]),
    ),
  };
}

/**
 * Serves the built app, a backend with a fresh database and a practice cluster
 * until interrupted. Used by the browser tests.
 */
export default async function serve(args) {
  const options = readOptions(args, {
    name: { type: 'string', default: 'pages' },
    clusters: { type: 'string' },
    port: { type: 'string', default: '7117' },
  });
  if (!/^[a-z]+$/.test(options.name)) {
    throw new Problem(
      '--name is used as a folder name. Use only lower-case letters.',
    );
  }
  const port = readPort(options.port, '--port');
  await checkPorts('node scripts/run.js serve', { '--port': port });
  if (!existsSync(join(root, 'packages', 'app', 'dist', 'index.html'))) {
    throw new Problem('The app is not built: run "yarn build:all" first.');
  }
  const folder = join(cache, 'e2e', options.name);
  rmSync(folder, { recursive: true, force: true });
  const { clusters, programs } = options.clusters
    ? await namedClusters(folder, options.clusters.split(','))
    : await practiceClusters({ folder, port: 0 });
  const configFile = join(folder, 'app-config.local-clusters.yaml');
  const urls = writeConfig(configFile, {
    appPort: port,
    backendPort: port,
    databaseFolder: join(folder, 'database'),
    clusters,
  });
  // As under `npm start`, so that the tests see what a new user sees.
  const quiet = !process.env.E2E_VERBOSE;
  const backend = startBackend({ configFile, watch: false, quiet });
  const ended = whileRunning({ ...programs, 'The backend': backend });
  try {
    await waitUntilReady(urls, backend, ended);
    process.stdout.write(`ready: ${urls.appUrl} ${urls.backendUrl}\n`);
    await ended;
  } finally {
    await stopAll();
  }
}
