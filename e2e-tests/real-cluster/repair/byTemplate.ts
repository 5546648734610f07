import { Page } from '@playwright/test';
import assert from 'node:assert/strict';
import { join } from 'node:path';
import {
  chooseForRepair,
  consentInForm,
  createTask,
} from '../../app/support/recoveryForms';
import { TemplateForm } from '../../app/support/TemplateForm';
import { onAppPage } from '../backend/browser';
import { playStories } from '../change/appsChanged';
import { ChangedApp } from '../change/ChangedApp';
import { rehearsed } from '../policies/policiesMet';
import { Run } from '../Run';

/** Kills servers without volumes, and opens the repair template once the status has this reason. */
function afterLoss(
  app: ChangedApp,
  pods: string[],
  reason: string,
  visit: (page: Page) => Promise<string>,
): Promise<string> {
  return onAppPage(app.run, app.ref, async page => {
    await app.kubectl('delete', 'pod', ...pods, '--force', '--grace-period=0');
    await page.getByText(reason, { exact: true }).first().waitFor();
    await chooseForRepair(page, `${app.ref.namespace}/app`);
    return visit(page);
  });
}

/** Consents in the form, runs the task, and reads the key from each server's own copy. */
async function recovered(app: ChangedApp, page: Page): Promise<string> {
  await new TemplateForm(page).next();
  await consentInForm(page, 'app');
  const result = await (await createTask(page)).innerText();
  assert.match(result, /^Result/);
  for (const ordinal of [0, 1, 2])
    assert.equal(await app.sh(ordinal, 'consul kv get -stale kept'), 'yes');
  return result.replace(/\s+/g, ' ');
}

async function story(app: ChangedApp): Promise<void> {
  await app.step('three servers have a key and a backup', async () => {
    await app.create(
      app.consul({ preset: 'course', leave: { enabled: false } }),
    );
    await app.sh(0, 'consul kv put kept yes');
    await rehearsed(app);
  });
  await app.step('two are lost, and the repair template recovers them', () =>
    afterLoss(app, ['app-1', 'app-2'], 'QuorumLost', page =>
      recovered(app, page),
    ),
  );
  await app.step(
    'all are lost: the repair fails, and leads to the restore',
    () =>
      afterLoss(
        app,
        ['app-0', 'app-1', 'app-2'],
        'RecreatedEmpty',
        async page => {
          const restore = await page
            .locator('a[href*=restore-consul-cluster]')
            .getAttribute('href');
          await new TemplateForm(page).next();
          assert.match(
            await (await createTask(page)).innerText(),
            /^Error.*All data was lost/s,
          );
          await page.goto(restore!);
          await page
            .getByRole('button', { name: /^Backup.*\d keys?$/ })
            .waitFor();
          return recovered(app, page);
        },
      ),
  );
}

/** Repairs and restores Consul with the shipped templates, in a browser. */
export function recoveredByTemplate(run: Run): Promise<void> {
  const locations = ['repair', 'restore'].map(name => ({
    type: 'file',
    target: join(
      run.checkout,
      `templates/${name}-consul-cluster/template.yaml`,
    ),
    rules: [{ allow: ['Template'] }],
  }));
  return playStories(
    run,
    'templates',
    { templates: story },
    { configs: [{ catalog: { locations } }] },
  );
}
