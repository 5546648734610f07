import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startChild } from '../processes/startChild';
import { Consul } from './Consul';
import type { BackupFigures } from './start';

/**
 * Backs up many apps together, as `quorum-lost` backups and as `safety` backups,
 * which have no limit. All get the same snapshot of a real Consul, which would
 * otherwise take the CPU time that the backups compete for.
 */
export async function measureOutage(options: {
  apps: number;
  megabytes: number;
  store?: object;
}): Promise<{ limited: BackupFigures; unlimited: BackupFigures }> {
  const root = await mkdtemp(join(tmpdir(), 'stateful-apps-bench-'));
  const server = createServer();
  try {
    const snapshot = await takeSnapshot(root, options.megabytes);
    server.on('request', (_, response) => response.end(snapshot));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const backUp = async (trigger: string): Promise<BackupFigures> => {
      const child = startChild(join(__dirname, 'start.ts'), 'backup');
      const directory = join(root, trigger);
      return child
        .call('backUpAll', { ...options, url, directory, trigger })
        .finally(child.stop);
    };
    return {
      limited: await backUp('quorum-lost'),
      unlimited: await backUp('safety'),
    };
  } finally {
    server.close().closeAllConnections();
    await rm(root, { recursive: true, force: true });
  }
}

async function takeSnapshot(root: string, megabytes: number): Promise<Buffer> {
  const consul = await Consul.start(root);
  try {
    await consul.fill(megabytes * 1e6);
    const response = await fetch(`${consul.url}/v1/snapshot?stale`);
    return Buffer.from(await response.arrayBuffer());
  } finally {
    await consul.stop();
  }
}
