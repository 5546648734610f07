import { join, resolve } from 'node:path';
import {
  kubeconfigFiles,
  loadCurrentContext,
} from '../kubeconfig-proxy/currentContext.mjs';
import { loadContexts } from '../kubeconfig-proxy/loadContexts.mjs';
import { stopAll } from '../lib/children.mjs';
import { openBrowser } from '../lib/openBrowser.mjs';
import { cache } from '../lib/paths.mjs';
import { checkPorts } from '../lib/ports.mjs';
import { readOptions, readPort } from '../lib/readOptions.mjs';
import { say } from '../lib/say.mjs';
import { shellWord } from '../lib/shellWord.mjs';
import { firstRun } from '../stack/firstRun.mjs';
import { kubeconfigClusters } from '../stack/kubeconfigClusters.mjs';
import { startApp } from '../stack/startApp.mjs';
import { startBackend } from '../stack/startBackend.mjs';
import { stopIfKilled } from '../stack/stopIfKilled.mjs';
import { waitUntilReady } from '../stack/waitUntilReady.mjs';
import { whileRunning } from '../stack/whileRunning.mjs';
import { writeConfig } from '../stack/writeConfig.mjs';

/** Scripts wait for the `ready:` line. Only the practice cluster has a `kubeconfig`. */
function summary({ appUrl, backendUrl }, kubeconfig) {
  const practice = kubeconfig
    ? [
        `  kubectl    export KUBECONFIG=${shellWord(kubeconfig)}`,
        `  Tutorial   ${appUrl}/tutorial (or docs/tutorial.md)`,
      ]
    : [];
  return [
    `ready: ${appUrl} ${backendUrl}`,
    '',
    `  Backstage  ${appUrl}`,
    ...practice,
    '',
    'Ctrl-C stops everything. "npm start -- --verbose" shows the full log.',
    '',
  ].join('\n');
}

/** Runs the app, the backend and the clusters until interrupted. */
export default async function start(args) {
  const options = readOptions(args, {
    port: { type: 'string', default: '3000' },
    'backend-port': { type: 'string', default: '7007' },
    kubeconfig: { type: 'string' },
    'current-context': { type: 'boolean', default: false },
    'no-open': { type: 'boolean', default: false },
    verbose: { type: 'boolean', default: false },
  });
  const appPort = readPort(options.port, '--port');
  const backendPort = readPort(options['backend-port'], '--backend-port');
  await checkPorts('npm start --', {
    '--port': appPort,
    '--backend-port': backendPort,
  });

  // One folder per backend port, so that several runs can share a checkout.
  const folder = join(cache, 'run', String(backendPort));
  const file =
    options.kubeconfig &&
    resolve(process.env.INIT_CWD ?? '.', options.kubeconfig);
  const contexts = options['current-context']
    ? [loadCurrentContext(file ? [file] : kubeconfigFiles())]
    : file && loadContexts(file, say);
  const {
    clusters,
    programs,
    kubeconfig,
    databaseFolder = join(folder, 'database'),
  } = contexts ? await kubeconfigClusters(contexts) : await firstRun(folder);
  const configFile = join(folder, 'app-config.local-clusters.yaml');
  const urls = writeConfig(configFile, {
    appPort,
    backendPort,
    databaseFolder,
    clusters,
    // A real cluster gets no pod that its user did not ask for.
    testsRestores: !contexts,
  });
  say('starting backend and app');
  const quiet = !options.verbose;
  const backend = startBackend({ configFile, watch: true, quiet });
  const running = {
    ...programs,
    'The backend': backend,
    'The app': startApp({ configFile, quiet }),
  };
  stopIfKilled(Object.values(running));
  const ended = whileRunning(running);
  try {
    await waitUntilReady(urls, backend, ended);
    process.stdout.write(summary(urls, kubeconfig));
    if (!options['no-open'] && process.stdout.isTTY) openBrowser(urls.appUrl);
    await ended;
  } finally {
    await stopAll();
  }
}
