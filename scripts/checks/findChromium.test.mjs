import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { after, beforeEach, test } from 'node:test';
import { findChromium } from './findChromium.mjs';

const folder = mkdtempSync(join(tmpdir(), 'chromium-'));
const [first, second] = [join(folder, 'first'), join(folder, 'second')];
const skip =
  process.platform === 'darwin' && 'a Mac may have one besides the PATH';

function writeProgram(file, exitCode) {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `#!/bin/sh\nexit ${exitCode}\n`, { mode: 0o755 });
  return file;
}

// Playwright reads it once, when it is loaded.
process.env.PLAYWRIGHT_BROWSERS_PATH = join(folder, 'playwright');
process.env.PATH = [first, second].join(delimiter);

beforeEach(() => {
  rmSync(folder, { recursive: true, force: true });
  delete process.env.PLAYWRIGHT_CHROMIUM;
});
after(() => rmSync(folder, { recursive: true, force: true }));

test('a browser that does not run is passed over for one that does', async () => {
  writeProgram(join(first, 'chromium'), 1);
  writeProgram(join(first, 'chromium-browser'), 1);
  const executable = writeProgram(join(second, 'chromium-browser'), 0);
  assert.deepEqual(await findChromium(), { executable });
});

test('the one that a person names is taken, or it says that it does not run', async () => {
  writeProgram(join(first, 'chromium'), 0);
  const named = writeProgram(join(folder, 'named'), 0);
  process.env.PLAYWRIGHT_CHROMIUM = named;
  assert.deepEqual(await findChromium(), { executable: named });
  writeProgram(named, 1);
  assert.deepEqual(await findChromium(), {
    reason: `PLAYWRIGHT_CHROMIUM is ${named}, which cannot be run`,
  });
});

test('without a download it says how to get a browser', { skip }, async () => {
  writeProgram(join(first, 'chromium-browser'), 1);
  writeProgram(join(first, 'yarn'), 1);
  const { executable, reason } = await findChromium();
  assert.equal(executable, undefined);
  assert.match(reason, /none could be downloaded; .*apt-get install chromium/);
});

test(
  'for a download that does not run it says how to get its libraries',
  { skip },
  async () => {
    const { chromium } = createRequire(import.meta.url)('@playwright/test');
    writeProgram(chromium.executablePath(), 1);
    const { executable, reason } = await findChromium();
    assert.equal(executable, undefined);
    assert.match(reason, /playwright install-deps chromium.*apt-get install/);
  },
);
