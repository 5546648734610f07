import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { cache } from '../lib/paths.mjs';
import { chooseCluster } from './chooseCluster.mjs';

/**
 * Where `npm start` and `npm run practice-cluster` write their cluster's
 * tokens, in one subfolder per port.
 */
const RUN_FOLDERS = [join(cache, 'run'), join(cache, 'practice-cluster')];

function knownClusters() {
  const folders = RUN_FOLDERS.filter(room => existsSync(room)).flatMap(room =>
    readdirSync(room).map(port => join(room, port)),
  );
  return folders.flatMap(folder => {
    const file = join(folder, 'practice-tokens.json');
    if (!existsSync(file)) return [];
    const kubeconfig = join(folder, 'practice.kubeconfig');
    return [{ kubeconfig, ...JSON.parse(readFileSync(file, 'utf8')) }];
  });
}

async function answers({ url, adminToken }) {
  try {
    const response = await fetch(`${url}/version`, {
      headers: { authorization: `Bearer ${adminToken}` },
      signal: AbortSignal.timeout(2_000),
    });
    return response.ok;
  } catch {
    // A stopped cluster leaves its token file behind.
    return false;
  }
}

/**
 * The URL and tokens of the running practice cluster. `port` selects one of
 * several.
 */
export async function findPracticeCluster(port) {
  const clusters = knownClusters();
  const alive = await Promise.all(clusters.map(answers));
  const running = clusters.filter((_, index) => alive[index]);
  return chooseCluster(running, port);
}
