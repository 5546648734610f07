import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Browser, chromium, Page } from '@playwright/test';
import { freePort } from '../../scripts/lib/ports.mjs';
import { counted, Result } from '../results/Result';

const ENTITY = '/catalog/default/component/consul';
/** Each has a timer of its own. */
const POLLING_PAGES = [
  '/stateful-apps/nodes',
  `${ENTITY}/stateful?tab=protection`,
  `${ENTITY}/stateful?tab=raft`,
  `${ENTITY}/stateful?repair=restart`,
];
const HIDDEN_MINUTES = 5;
const QUIET_MS = 1_500;

/** Opens a page as the guest. `settle` waits until it has sent no request for a while. */
async function open(browser: Browser, url: string) {
  const page = await browser.newPage({
    viewport: { width: 1440, height: 900 },
  });
  let lastRequest = 0;
  page.on('request', () => (lastRequest = performance.now()));
  const settle = async () => {
    do await sleep(QUIET_MS);
    while (performance.now() - lastRequest < QUIET_MS);
  };
  await page.clock.install();
  await page.goto(url);
  await page.getByRole('button', { name: 'Enter' }).press('Enter');
  await page.getByText('consul').first().waitFor();
  await settle();
  return { page, settle };
}

/** The uncompressed scripts that a tab loads, after the entity's overview. */
async function scriptBytes(
  browser: Browser,
  url: string,
  tab: string,
  content: string,
): Promise<number> {
  const { page, settle } = await open(browser, `${url}${ENTITY}`);
  const bodies: Array<Promise<Buffer>> = [];
  page.on('response', response => {
    if (response.url().endsWith('.js')) bodies.push(response.body());
  });
  await page.locator(`a[href$="/${tab}"]`).first().dispatchEvent('click');
  await page.getByText(content).first().waitFor();
  // The repair dialog follows on a timer, and is not part of the first load.
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 500));
  await settle();
  const bytes = Buffer.concat(await Promise.all(bodies)).length;
  await page.close();
  return bytes;
}

async function requestsWhileHidden(page: Page): Promise<number> {
  await page.evaluate(() => {
    Object.defineProperty(document, 'visibilityState', { value: 'hidden' });
    document.dispatchEvent(new Event('visibilitychange'));
  });
  let requests = 0;
  page.on('request', request => {
    if (request.url().includes('/api/stateful-apps/')) requests += 1;
  });
  await page.clock.runFor(HIDDEN_MINUTES * 60_000);
  await sleep(QUIET_MS);
  await page.close();
  return requests;
}

async function measurePages(browser: Browser, url: string): Promise<Result[]> {
  let requests = 0;
  for (const path of POLLING_PAGES) {
    const { page } = await open(browser, `${url}${path}`);
    requests += await requestsWhileHidden(page);
  }
  return [
    {
      id: 'B12',
      measure: 'JavaScript that the entity tab loads first',
      size: '3 pods',
      unit: 'B',
      baseline: await scriptBytes(browser, url, 'kubernetes', 'Your Clusters'),
      plugin: await scriptBytes(browser, url, 'stateful', 'consul-0'),
      goal: { ratioAtLeast: 1 },
    },
    {
      id: 'B12',
      measure: `requests of hidden tabs in ${HIDDEN_MINUTES} minutes`,
      size: counted(POLLING_PAGES.length, 'page'),
      unit: 'requests',
      plugin: requests,
      goal: { atMost: 0, required: true },
    },
  ];
}

/** Measures the built app in Chromium, with the practice cluster. */
export async function measureBrowser(checkout: string): Promise<Result[]> {
  const executablePath = process.env.PLAYWRIGHT_CHROMIUM;
  const app = join(checkout, 'packages', 'app', 'dist', 'index.html');
  if (!executablePath || !existsSync(app)) {
    console.log('# the browser rows require Chromium and the built app');
    return [];
  }
  const port = await freePort();
  const url = `http://localhost:${port}`;
  const server = spawn(
    process.execPath,
    ['scripts/run.js', 'serve', '--name', 'bench', '--port', String(port)],
    { cwd: checkout, stdio: ['ignore', 'ignore', 'inherit'] },
  );
  const exited = once(server, 'exit');
  let browser: Browser | undefined;
  try {
    const isReady = () =>
      fetch(`${url}/.backstage/health/v1/readiness`).then(
        it => it.ok,
        () => false,
      );
    while (!(await isReady())) {
      if (server.exitCode !== null) throw new Error('The app did not start.');
      await sleep(500);
    }
    browser = await chromium.launch({ executablePath });
    return await measurePages(browser, url);
  } finally {
    await browser?.close();
    server.kill();
    await exited;
  }
}
