import { Page } from '@playwright/test';
import assert from 'node:assert/strict';
import { join } from 'node:path';
import {
  chooseForRepair,
  consentInForm,
  createTask,
  endOfTask,
  reachStep,
  startTask,
} from '../../app/support/recoveryForms';
import { TemplateForm } from '../../app/support/TemplateForm';
import { onAppPage } from '../backend/browser';
import { BackendOptions } from '../backend/startBackend';
import { backedUp } from '../backups/backedUp';
import { playStories } from '../change/appsChanged';
import { ChangedApp } from '../change/ChangedApp';
import { untilHealthy } from '../create/directCreation';
import { Run } from '../Run';
import { eventually } from '../settle';
import { kill } from './securedApp';

const WRITE_KEYS = 'consul kv put kept yes && consul kv put shop/url old';
const KEYS = ['kept:yes', 'shop/url:old'];

/** A user of the shipped templates, who compares each task's page with Consul's keys. */
class TemplateUser {
  readonly form: TemplateForm;

  constructor(
    readonly app: ChangedApp,
    readonly page: Page,
  ) {
    this.form = new TemplateForm(page);
  }

  /** Saves the page to the folder `TASK_SCREENSHOTS`, if that is set. */
  async picture(name: string): Promise<void> {
    const folder = process.env.TASK_SCREENSHOTS;
    if (folder)
      await this.page.screenshot({ path: join(folder, `task-${name}.png`) });
  }

  /** Waits for the task's end, and requires its text to match. */
  async expectEnd(name: string, pattern: RegExp): Promise<string> {
    const text = (await (await endOfTask(this.page)).innerText())
      .replace(/\s+/g, ' ')
      .trim();
    await this.picture(name);
    assert.match(text, pattern);
    return text;
  }

  /** Reads each server's own copy. */
  async expectKeys(keys: string[], ordinals = [0, 1, 2]): Promise<void> {
    for (const ordinal of ordinals)
      await eventually(30_000, async () =>
        assert.equal(
          await this.app.sh(ordinal, 'consul kv get -stale -recurse'),
          keys.join('\n'),
        ),
      );
  }

  /** Freezes servers without volumes, so that they cannot leave, and deletes them. */
  async lose(ordinals: number[], reason: string): Promise<void> {
    const { app, page } = this;
    await page.goto(
      `/stateful-apps/${app.ref.cluster}/${app.ref.namespace}/app`,
    );
    await kill(app, ordinals);
    await page.getByText(reason, { exact: true }).first().waitFor();
  }

  async planRepair(): Promise<void> {
    await chooseForRepair(this.page, `${this.app.ref.namespace}/app`);
    await this.form.next();
  }

  async planRestore(values: object): Promise<void> {
    const formData = JSON.stringify({ app: this.app.ref, ...values });
    await this.page.goto(
      `/create/templates/default/restore-consul-cluster?${new URLSearchParams({ formData })}`,
    );
    await this.page
      .getByRole('button', { name: /^Backup.*\d keys?$/ })
      .waitFor();
    await this.form.next();
  }

  /** Takes the repair role from its ServiceAccount for a while. */
  async withoutRepairRole<T>(attempt: () => Promise<T>): Promise<T> {
    const bindings = (
      await this.app.run.kubectl.get([
        '-n',
        this.app.ref.namespace,
        'rolebindings',
      ])
    ).filter(it => it.metadata.name.includes('repair'));
    const bind = async (namespaceOf: (binding: any) => string) => {
      for (const it of bindings)
        await this.app.kubectl(
          'patch',
          `rolebinding/${it.metadata.name}`,
          '--type=json',
          '-p',
          JSON.stringify([
            {
              op: 'replace',
              path: '/subjects/0/namespace',
              value: namespaceOf(it),
            },
          ]),
        );
    };
    await bind(() => this.app.ref.namespace);
    try {
      return await attempt();
    } finally {
      await bind(it => it.subjects[0].namespace);
    }
  }
}

async function created(user: TemplateUser): Promise<string> {
  const { app, form, page } = user;
  // The preset Course has neither, and the form cannot add them.
  await app.rules({ probes: 'off', limits: 'off' });
  await page.goto('/create/templates/default/consul-cluster');
  await form.field(/^Name/).fill('app');
  await form.field('Show all settings').check();
  await form.field('Course').check();
  await form.field(/^Preferred/).check();
  await form.next();
  await form.pick(/^Namespace/, app.ref.namespace);
  await form.field(/^No volume/).click();
  await form.next();
  await page
    .getByText(/^Ready to create|^All checks passed/)
    .first()
    .waitFor();
  await startTask(page);
  const text = await user.expectEnd('created', /Created the Consul cluster/);
  await untilHealthy(app.run, app.ref);
  await app.sh(0, WRITE_KEYS);
  await user.expectKeys(KEYS);
  return text;
}

async function repairs(user: TemplateUser): Promise<void> {
  const { app, form, page } = user;
  await app.step(
    'two are lost, and a task without a consent waits until it is cancelled',
    async () => {
      await user.lose([1, 2], 'QuorumLost');
      await user.planRepair();
      await page.getByText(/the task waits for an approval/).waitFor();
      await startTask(page);
      await reachStep(page, "Wait for approval on the app's tab");
      await user.picture('waiting');
      await page.getByTestId('cancel-button').click();
      return user.expectEnd(
        'cancelled-waiting',
        /was cancelled.*The repair has not started/,
      );
    },
  );
  await app.step(
    'a consent that lacks the repair role fails at once',
    async () => {
      await user.planRepair();
      await consentInForm(page, 'app');
      await user.picture('plan');
      await form.next('Review');
      await page.getByText(/^Your consent expires at/).waitFor();
      await user.picture('review');
      const text = await user.withoutRepairRole(async () => {
        await form.next('Create');
        return user.expectEnd(
          'refused',
          /not accepted.*Start over.*The repair has not started/,
        );
      });
      await user.expectKeys(KEYS, [0]);
      return text;
    },
  );
  await app.step('Start over repairs the cluster', async () => {
    await page.getByTestId('start-over-button').click();
    await form.next();
    await consentInForm(page, 'app');
    await startTask(page);
    await reachStep(page, 'Recover from quorum loss');
    await user.picture('running');
    const text = await user.expectEnd(
      'repaired',
      /^Result.*Recovered the data of app-0.*Status: Heal\w+\. Can tolerate 1 more server failure\.$/,
    );
    await user.expectKeys(KEYS);
    return text;
  });
}

async function restores(user: TemplateUser, backup: string): Promise<void> {
  const { app, page } = user;
  await app.step(
    'a cancelled task cancels its restore, or says that it is too late',
    async () => {
      await app.sh(0, 'consul kv put late yes');
      await user.planRestore({ backup });
      await consentInForm(page, 'app');
      await startTask(page);
      await reachStep(page, 'Restore the backup');
      await page.getByTestId('cancel-button').click();
      const text = await user.expectEnd(
        'cancelled',
        /was cancelled.*The restore (is cancelled|has ended|continues.*point of no return)/,
      );
      const link = page.getByRole('link', { name: 'Open the restore' });
      const url = new URL((await link.getAttribute('href'))!, page.url());
      const { state, why } = await app.ended(url.searchParams.get('repair')!);
      if (text.includes('is cancelled')) assert.equal(state, 'stopped');
      if (state === 'stopped') {
        assert.match(why!, /its scaffolder task was cancelled/);
        assert.equal(await app.sh(0, 'consul kv get late'), 'yes');
        await app.sh(0, 'consul kv delete late');
      }
      await user.expectKeys(KEYS);
      return text;
    },
  );
  await app.step('a prefix without keys fails', async () => {
    await app.sh(0, 'consul kv delete shop/url');
    await user.planRestore({ backup, prefix: 'Shop/' });
    await page
      .getByText(/no key/i)
      .first()
      .waitFor();
    await startTask(page);
    const text = await user.expectEnd(
      'empty',
      /^Error.*The restore has not started/,
    );
    await user.expectKeys(['kept:yes']);
    return text;
  });
  await app.step("Retry does not claim a colleague's restore", async () => {
    await user.planRestore({ backup, prefix: 'shop/' });
    await page.getByText(/notifies nobody/).waitFor();
    await startTask(page);
    await page.getByRole('button', { name: /^Show logs$/i }).click();
    await page
      .getByText(/approve the plan/)
      .first()
      .waitFor();
    await page.getByTestId('cancel-button').click();
    await user.expectEnd('unapproved', /The restore has not started/);
    await app.operate({ repair: 'restore', backup, prefix: 'shop/' });
    await user.expectKeys(KEYS);
    await app.sh(0, 'consul kv delete shop/url');
    await page.getByTestId('retry-button').click();
    await page.getByTestId('text-output-box').waitFor();
    const text = await user.expectEnd(
      'retried',
      /^Result ?This attempt changed nothing.*Approved by .*, and ended at/,
    );
    await user.expectKeys(['kept:yes']);
    return text;
  });
  await app.step(
    'a prefix is restored, counted and can be undone',
    async () => {
      await user.planRestore({ backup, prefix: 'shop/' });
      await consentInForm(page, 'app');
      await startTask(page);
      const text = await user.expectEnd(
        'restored',
        /^Result.*Keys written: 1\..*Status: Heal/,
      );
      await user.expectKeys(KEYS);
      await page.goto(
        (await page
          .getByRole('link', { name: 'Undo the restore' })
          .getAttribute('href'))!,
      );
      await page
        .getByRole('dialog')
        .getByRole('row', { name: 'shop/url' })
        .waitFor();
      return text;
    },
  );
  await app.step(
    'all are lost: the repair fails, and leads to the restore',
    async () => {
      await backedUp(app);
      await user.lose([0, 1, 2], 'RecreatedEmpty');
      await chooseForRepair(page, `${app.ref.namespace}/app`);
      const restore = await page
        .locator('a[href*=restore-consul-cluster]')
        .getAttribute('href');
      await user.form.next();
      assert.match(
        await (await createTask(page)).innerText(),
        /^Error.*All data was lost/s,
      );
      await page.goto(restore!);
      await page.getByRole('button', { name: /^Backup.*\d keys?$/ }).waitFor();
      await user.form.next();
      await consentInForm(page, 'app');
      await startTask(page);
      const text = await user.expectEnd(
        'all-restored',
        /^Result.*Keys added: 2/,
      );
      await user.expectKeys(KEYS);
      return text;
    },
  );
}

async function asUser(
  app: ChangedApp,
  play: (user: TemplateUser) => Promise<void>,
): Promise<void> {
  // The backend serves the app later than its API.
  await eventually(
    180_000,
    async () => assert((await fetch(app.run.api.baseUrl)).ok),
    2_000,
  );
  await onAppPage(app.run, app.ref, page => play(new TemplateUser(app, page)));
}

const STORIES = {
  templates: (app: ChangedApp) =>
    asUser(app, async user => {
      await app.step('the Consul template creates three servers', () =>
        created(user),
      );
      await repairs(user);
    }),
  'restore-template': (app: ChangedApp) =>
    asUser(app, async user => {
      let backup = '';
      await app.step('three servers have keys and a backup', async () => {
        await app.create(app.consul({ preset: 'course' }));
        await app.sh(0, WRITE_KEYS);
        backup = await backedUp(app);
      });
      await restores(user, backup);
    }),
};

/** A backend with the shipped Consul templates, whose guest is an administrator. */
export function withTemplates(run: Run): BackendOptions {
  const locations = [
    'examples/org.yaml',
    ...['', 'repair-', 'restore-'].map(
      it => `templates/${it}consul-cluster/template.yaml`,
    ),
  ].map(path => ({
    type: 'file',
    target: join(run.checkout, path),
    rules: [{ allow: ['Template', 'User', 'Group'] }],
  }));
  const schedule = { frequency: { seconds: 10 }, timeout: { minutes: 1 } };
  return {
    configs: [
      {
        catalog: { locations, providers: { statefulApps: { schedule } } },
        statefulApps: { access: { adminGroups: ['guests'] } },
      },
    ],
  };
}

/** Creates, repairs and restores Consul with the shipped templates, in a browser. */
export function recoveredByTemplate(run: Run): Promise<void> {
  return playStories(run, 'templates', STORIES, withTemplates(run));
}
