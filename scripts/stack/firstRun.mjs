import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { Problem } from '../lib/Problem.mjs';
import { practiceClusters } from './practiceClusters.mjs';

const COURSE_APPS = '/apis/apps/v1/namespaces/course/statefulsets';
/** One has backups and one has snapshots, so both kinds of restore test run. */
const PROTECTED_APPS = ['consul-persistent', 'web'];

/** Gives an app a schedule, so that the fleet shows a Protected app beside the others. */
async function protectApp({ url, repair }, name) {
  const annotations = { 'stateful-apps.io/backup-schedule': '6h' };
  const response = await fetch(`${url}${COURSE_APPS}/${name}`, {
    method: 'PATCH',
    headers: {
      authorization: `Bearer ${repair.token}`,
      'content-type': 'application/merge-patch+json',
    },
    body: JSON.stringify({ metadata: { annotations } }),
  });
  if (!response.ok) {
    throw new Problem(
      `The practice cluster refused a backup schedule: ${await response.text()}`,
    );
  }
}

/**
 * Starts a new practice cluster, and deletes what Backstage stored about the
 * last one, whose volumes would otherwise be reported as lost. A run can be
 * killed, so this happens at the start and not at the end.
 */
export async function firstRun(folder) {
  // Apart from the database of real clusters, whose history is kept.
  const databaseFolder = join(folder, 'practice-database');
  for (const stale of [databaseFolder, join(folder, 'backups')]) {
    rmSync(stale, { recursive: true, force: true });
  }
  const started = await practiceClusters({
    folder,
    port: 0,
    options: ['--velero'],
  });
  for (const name of PROTECTED_APPS)
    await protectApp(started.clusters[0], name);
  return { ...started, databaseFolder };
}
