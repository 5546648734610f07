import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { delimiter, join } from 'node:path';
import { root } from '../lib/paths.mjs';
import { run } from '../lib/run.mjs';
import { say } from '../lib/say.mjs';

const NAMES = [
  // It is what Playwright downloads, too, and builds no window for each test.
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
];
const MAC_APPS = [
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
];

const LIMIT_MS = 20_000;

const INSTALL =
  'install Chromium or Chrome (Debian: apt-get install chromium), or name one in PLAYWRIGHT_CHROMIUM';

/** A file by this name may only ask for a snap, and a browser may lack its libraries. */
function doesRun(file) {
  if (!existsSync(file)) return false;
  const { status } = spawnSync(file, ['--version'], {
    stdio: 'ignore',
    timeout: LIMIT_MS,
  });
  return status === 0;
}

function ofSystem() {
  const folders = (process.env.PATH ?? '').split(delimiter);
  const files = NAMES.flatMap(name => folders.map(each => join(each, name)));
  return [...files, ...MAC_APPS].find(doesRun);
}

/**
 * A Chromium for the browser tests: what `PLAYWRIGHT_CHROMIUM` names, one of
 * the system's, or the one that Playwright downloads. Where none runs, why.
 */
export async function findChromium() {
  const named = process.env.PLAYWRIGHT_CHROMIUM;
  if (named) {
    return doesRun(named)
      ? { executable: named }
      : {
          reason: `PLAYWRIGHT_CHROMIUM names ${named}, which is no program that runs here`,
        };
  }
  const system = ofSystem();
  if (system) return { executable: system };
  const require = createRequire(join(root, 'package.json'));
  const { chromium } = require('@playwright/test');
  const executable = chromium.executablePath();
  if (!existsSync(executable)) {
    say('no Chromium runs here; Playwright tries to download its own');
    const { code } = await run('yarn', ['playwright', 'install', 'chromium'], {
      cwd: root,
      quiet: true,
    });
    if (code !== 0) {
      return {
        reason: `no Chromium runs here and none could be downloaded; ${INSTALL}`,
      };
    }
  }
  return doesRun(executable)
    ? { executable }
    : {
        reason: `the Chromium that Playwright downloaded does not run here; install the libraries that it needs (npx playwright install-deps chromium), or ${INSTALL}`,
      };
}
