import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { generateX25519Identity } from 'age-encryption';
import { say } from '../lib/say.mjs';
import { startPracticeCluster } from './startPracticeCluster.mjs';

/**
 * Starts the practice cluster and returns it for `writeConfig`. `options` are
 * passed to `startPracticeCluster`.
 */
export async function practiceClusters({ folder, port, options }) {
  say('starting the practice cluster');
  const { child, url, kubeconfig, tokens } = await startPracticeCluster({
    folder,
    port,
    options,
  });
  return {
    kubeconfig,
    programs: { 'The practice cluster': child },
    clusters: [
      {
        name: 'practice',
        title: 'Practice cluster',
        url,
        readToken: tokens.readToken,
        probeToken: tokens.probeToken,
        create: {
          token: tokens.createToken,
          // `lab` does not exist until an app is created in it.
          namespaces: ['course', 'lab'],
          useAppSecrets: true,
        },
        repair: { token: tokens.repairToken, namespaces: ['course', 'lab'] },
        backup: {
          token: tokens.backupToken,
          namespaces: ['course', 'lab'],
          directory: join(folder, 'backups'),
          key: await backupKey(join(folder, 'backup-key.txt')),
        },
        kubeletStats: true,
      },
    ],
  };
}

/** Downloaded backups outlive a run, so their key does too. `age -d -i` reads the file. */
async function backupKey(file) {
  if (!existsSync(file)) {
    writeFileSync(file, `${await generateX25519Identity()}\n`, { mode: 0o600 });
  }
  return readFileSync(file, 'utf8').trim();
}
