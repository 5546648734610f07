import { Page } from '@playwright/test';
import { AppBoard } from '../../app/support/AppBoard';
import { consent } from '../../app/support/consent';
import { APPS, AppUnderTest, serversOf } from '../AppUnderTest';
import { onAppPage, requireBrowser } from '../backend/browser';
import { CLUSTER } from '../backend/settings';
import { Run } from '../Run';
import { RepairBench } from './RepairBench';

export const IN_BROWSER: AppUnderTest = {
  ...APPS.consulEmptyDir,
  title: 'repair in a browser',
  namespace: 'browser',
};

/** It takes 90 seconds to be certain that a lost pod has stopped. */
const LONGEST_MS = 300_000;

const KEPT = 'before the loss';

/**
 * A user opens the board of a cluster without a quorum, reads the plan,
 * approves it and watches it finish.
 */
export async function repairedInBrowser(run: Run): Promise<void> {
  const bench = await RepairBench.open(run, IN_BROWSER);
  try {
    await bench.check('approved on its page, and seen to its end', async () => {
      requireBrowser(run);
      await bench.consul('consul-0', 'kv', 'put', 'kept', KEPT);
      await bench.loseTwo();
      const said = await repairIn(run, bench);
      const value = await bench.consul('consul-1', 'kv', 'get', 'kept');
      if (value !== KEPT) throw new Error(`consul-1 has ${value}.`);
      return said;
    });
  } finally {
    await bench.close();
  }
}

function repairIn(run: Run, { namespace, app }: RepairBench): Promise<string> {
  const ref = { cluster: CLUSTER, namespace, name: app.statefulSet };
  return onAppPage(run, ref, async page => {
    page.setDefaultTimeout(LONGEST_MS);
    await page.getByRole('button', { name: /^Review the repair/ }).click();
    const dialog = page.getByRole('dialog');
    await consent(dialog, app.statefulSet);
    const begin = { name: 'Recover from quorum loss' };
    await dialog.getByRole('button', begin).click();
    return seenToItsEnd(page, app);
  });
}

/**
 * Returns the repair's outcome, once its steps, its report and the board agree.
 */
async function seenToItsEnd(page: Page, app: AppUnderTest): Promise<string> {
  const repair = page.getByRole('region', { name: 'Operation', exact: true });
  const end = repair.getByText(/(Done|Stopped|Action required)\./).first();
  const said = (await end.textContent()) ?? '';
  if (!said.includes('Done.')) throw new Error(said);
  await repair.getByRole('button', { name: 'Steps and report' }).click();
  const isTimed = { hasText: /done, took \d+ / };
  const steps = repair.getByRole('listitem').filter(isTimed);
  await steps.first().waitFor();
  await repair.getByRole('button', { name: 'Read the report' }).click();
  await repair.getByRole('heading', { name: 'Data loss' }).waitFor();
  const board = new AppBoard(page, app.statefulSet);
  const healthy = board.identities().filter({ hasText: /Healthy/ });
  await healthy.nth(serversOf(app).length - 1).waitFor();
  return said;
}
