import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { delimiter, join } from 'node:path';
import { root } from '../lib/paths.mjs';
import { run } from '../lib/run.mjs';
import { say } from '../lib/say.mjs';

const NAMES = [
  // Preferred: Playwright downloads this build too, and it opens no window per
  // test.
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
  'install Chromium or Chrome (Debian: apt-get install chromium), or set PLAYWRIGHT_CHROMIUM to its path';

/**
 * Existing is not enough: the file may be a stub for a snap, or lack its shared
 * libraries.
 */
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
 * Finds a Chromium for the browser tests: `PLAYWRIGHT_CHROMIUM`, then the
 * system's, then Playwright's download. Returns a reason if none runs.
 */
export async function findChromium() {
  const named = process.env.PLAYWRIGHT_CHROMIUM;
  if (named) {
    return doesRun(named)
      ? { executable: named }
      : {
          reason: `PLAYWRIGHT_CHROMIUM is ${named}, which cannot be run`,
        };
  }
  const system = ofSystem();
  if (system) return { executable: system };
  const require = createRequire(join(root, 'package.json'));
  const { chromium } = require('@playwright/test');
  const executable = chromium.executablePath();
  if (!existsSync(executable)) {
    say('no working Chromium found; downloading one with Playwright');
    const { code } = await run('yarn', ['playwright', 'install', 'chromium'], {
      cwd: root,
      quiet: true,
    });
    if (code !== 0) {
      return {
        reason: `no working Chromium was found and none could be downloaded; ${INSTALL}`,
      };
    }
  }
  return doesRun(executable)
    ? { executable }
    : {
        reason: `the Chromium that Playwright downloaded does not run; install its libraries (npx playwright install-deps chromium), or ${INSTALL}`,
      };
}
