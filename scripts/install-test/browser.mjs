import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { countPlaywright } from '../checks/counts.mjs';
import { findChromium } from '../checks/findChromium.mjs';
import { stopChild } from '../lib/children.mjs';
import { cache, root } from '../lib/paths.mjs';
import { freePort } from '../lib/ports.mjs';
import { run } from '../lib/run.mjs';
import { practiceClusters } from '../stack/practiceClusters.mjs';
import { writeConfig } from '../stack/writeConfig.mjs';

/** The browser tests look for the kubeconfig here, by their project's name. */
const STACK = join(cache, 'e2e', 'install');

/** What docs/install.md adds besides the clusters, and the sample entities. */
const CONFIG = {
  // The guest of a new Backstage is in no group, so by default it could only view.
  statefulApps: { access: 'policy' },
  kubernetes: { serviceLocatorMethod: { type: 'multiTenant' } },
  catalog: {
    providers: {
      statefulAppsTemplates: { names: readdirSync(join(root, 'templates')) },
      statefulApps: {
        schedule: { frequency: { seconds: 5 }, timeout: { seconds: 30 } },
      },
    },
    locations: [
      { type: 'file', target: join(root, 'examples', 'entities.yaml') },
      {
        type: 'file',
        target: '../../examples/org.yaml',
        rules: [{ allow: ['User', 'Group'] }],
      },
    ],
  },
};

async function playwright(files, env) {
  const report = join(STACK, 'report.json');
  const output = join(cache, 'install-results', files[0]);
  const { code } = await run(
    'yarn',
    [
      'playwright',
      'test',
      '-c',
      'e2e-tests/install',
      '--output',
      output,
      ...files,
    ],
    {
      cwd: root,
      env: { ...process.env, ...env, PLAYWRIGHT_JSON_OUTPUT_FILE: report },
    },
  );
  const counts = existsSync(report) ? countPlaywright(report) : undefined;
  return { ok: code === 0, counts };
}

/** Runs files of e2e-tests/install on a built app, with a new practice cluster. */
export async function testInBrowser(backstage, ...files) {
  const { executable, reason } = await findChromium();
  if (!executable) return { skipped: reason };
  rmSync(STACK, { recursive: true, force: true });
  const { clusters, programs } = await practiceClusters({
    folder: STACK,
    port: 0,
  });
  try {
    const port = await freePort();
    const configFiles = ['clusters.yaml', 'other.yaml'].map(f =>
      join(STACK, f),
    );
    const { backendUrl: url } = writeConfig(configFiles[0], {
      appPort: port,
      backendPort: port,
      databaseFolder: join(STACK, 'database'),
      clusters,
    });
    writeFileSync(configFiles[1], stringify(CONFIG));
    return await backstage.whileRunning({ url, configFiles }, () =>
      playwright(files, { E2E_URL: url, PLAYWRIGHT_CHROMIUM: executable }),
    );
  } finally {
    await Promise.all(Object.values(programs).map(stopChild));
    rmSync(STACK, { recursive: true, force: true });
  }
}
