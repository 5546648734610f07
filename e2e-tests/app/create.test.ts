import { AppBoard } from './support/AppBoard';
import { ClusterApi } from './support/ClusterApi';
import { giveReason } from './support/consent';
import { expect, test } from './support/test';
import { TemplateForm } from './support/TemplateForm';

test.setTimeout(300_000);

// Other tests count the cluster's initial apps, and the fleet lists leftover
// PVCs. A failed test may not have created its app.
test.afterAll(async () => {
  const cluster = ClusterApi.create();
  await Promise.allSettled([
    cluster.deleteWithClaims('course', 'greetings'),
    cluster.deleteWithClaims('lab', 'registry'),
    cluster.deleteWithClaims('course', 'notes'),
    cluster.deleteWithClaims('course', 'plain'),
    cluster.deleteWithClaims('course', 'typo'),
  ]);
});

const SOON = { timeout: 60_000 };

test('a template creates nginx with two replicas, each with its own page', async ({
  open,
  page,
  expectAccessible,
  picture,
}) => {
  await open('/create/templates/default/nginx-with-identities');
  const form = new TemplateForm(page);
  await form.nameApp('greetings ');
  await form.field('Inline HTML').click();
  await form.field('Page of replica 0').fill('<h1>Good morning</h1>');
  await form.field('Page of replica 1').fill('<h1>Good night</h1>');
  await expectAccessible();
  await form.next();

  // The only namespace that exists is preselected.
  await expect(page.getByRole('button', { name: /^Namespace/ })).toHaveText(
    'course',
  );
  await form.field('Size of each volume').fill('500Mi');
  await expectAccessible();
  await form.next();

  await expect(page.getByText('Ready to create')).toBeVisible();
  const passed = page.getByText(/namespace course exists/i);
  await expect(passed).toHaveCount(0);
  await picture('create-preflight');
  await page.getByRole('button', { name: /^Show \d+ passed checks$/ }).click();
  await expect(passed).toBeVisible();
  await expectAccessible();
  await form.next('Review');
  await form.next('Create');
  await form.ended();
  await expect(page.getByTestId('text-output-box')).toContainText(
    /Created the nginx app course\/greetings.\s*Healthy/,
  );
  await expectAccessible();

  await form.openTab();
  await expect(page).toHaveURL(/\/component\/greetings\/stateful\?app=/);
  const board = new AppBoard(page, 'greetings');
  await expect(board.identities()).toHaveText([/^greetings-0/, /^greetings-1/]);
  const cluster = ClusterApi.create();
  expect(await cluster.getPage('course', 'greetings-0')).toContain(
    'Good morning',
  );
  expect(await cluster.getPage('course', 'greetings-1')).toContain(
    'Good night',
  );
});

test('a template creates a Consul cluster with three live servers @main', async ({
  open,
  page,
  expectAccessible,
}) => {
  await open('/create/templates/default/consul-cluster');
  const form = new TemplateForm(page);
  await form.nameApp('registry');
  await form.field('Show all settings').check();
  await expect(form.field('Encrypt gossip')).toBeChecked();
  await expectAccessible();
  await form.next();

  await form.pick(/^Namespace/, 'lab');
  await expect(
    page.getByText('The namespace does not exist yet; it will be created.'),
  ).toBeVisible();
  await form.field(/^No volume/).click();
  await expectAccessible();
  await form.next();

  await expect(page.getByText('Ready to create, with warnings')).toBeVisible();
  await expectAccessible();
  await form.next('Review');
  await form.next('Create');
  await form.ended();
  const result = page.getByTestId('text-output-box');
  await expect(result).toContainText(
    /Created the Consul cluster lab\/registry.\s*Healthy/,
  );
  expect((await result.innerText()).split(/\s+/).length).toBeLessThan(80);
  await page.getByRole('button', { name: 'Connect a client' }).click();
  await expect(result).toContainText(/registry-ca\.crt.*token create/s);
  await page.getByRole('button', { name: 'Members' }).click();
  for (const ordinal of [0, 1, 2]) {
    await expect(result).toContainText(
      new RegExp(`registry-${ordinal} .* alive +server`),
    );
  }

  await form.openTab();
  await expect(page).toHaveURL(/\/component\/registry\/stateful\?app=/);
  const board = new AppBoard(page, 'registry');
  for (const ordinal of [0, 1, 2]) {
    await expect(board.cell('Member', ordinal)).toContainText(/voter/, {
      timeout: 60_000,
    });
  }
});

test('a form works in an app that has not registered our fields', async ({
  open,
  page,
}) => {
  await page.route('**/parameter-schema', async route => {
    const response = await route.fetch();
    const body = (await response.text()).replace(
      /"ui:field": ?"/g,
      '$&Unregistered',
    );
    await route.fulfill({ response, body });
  });
  await open('/create/templates/default/nginx-with-identities');
  const form = new TemplateForm(page);
  await form.field(/^Name/).fill('plain');
  await page.getByPlaceholder('Owner').fill('guests');
  await form.next();
  await form.field(/^Cluster/).fill('practice');
  await form.field(/^Namespace/).fill('course');
  await form.next();
  await form.next('Review');
  await form.next('Create');
  await form.ended();
});

test('a name that is already taken is refused before anything is written', async ({
  open,
  page,
}) => {
  await open('/create/templates/default/nginx-with-identities');
  const form = new TemplateForm(page);
  await form.nameApp('web');
  await form.next();
  await form.pick(/^Namespace/, 'course');
  await form.next();
  await expect(page.getByText('The app cannot be created')).toBeVisible();
  await expect(
    page.getByRole('list', { name: 'Findings' }).getByRole('listitem'),
  ).toHaveText([/course\/web exists already.*Open the existing app/]);
  await form.next('Review');
  await expect(
    page.getByText('A preflight check refused the request.').first(),
  ).toBeVisible();
});

test('a task with a mistyped image names the fix, and finishes after it', async ({
  open,
  page,
}) => {
  await open('/create/templates/default/nginx-with-identities');
  const form = new TemplateForm(page);
  await form.nameApp('typo');
  await form.field('Show all settings').check();
  await form.field(/^Image$/).fill('nginx:stabel');
  await form.next();
  await form.pick(/^Namespace/, 'course');
  await form.next();
  await form.next('Review');
  await form.next('Create');
  const warning = page.getByRole('alert').filter({ hasText: 'nginx:stabel' });
  await expect(warning).toContainText('select Change settings', {
    timeout: 120_000,
  });
  await page.screenshot({ path: test.info().outputPath('task-warning.png') });
  await warning.getByRole('button', { name: 'Close' }).click();
  await page.getByRole('button', { name: 'Show Logs' }).click();
  const link = page.locator('a[href$="/practice/course/typo"]').first();
  await expect(link).toBeInViewport();
  const task = page.url();

  await open((await link.getAttribute('href'))!);
  await page
    .getByRole('button', { name: 'Actions for typo', exact: true })
    .click();
  await page.getByRole('menuitem', { name: 'Change settings' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Image', { exact: true }).fill('nginx:stable');
  await dialog.getByRole('button', { name: 'Review plan' }).click();
  await giveReason(dialog, 'typo', 'Correct the tag');
  await dialog
    .getByRole('button', { name: 'Change settings' })
    .click({ timeout: 20_000 });
  await expect(dialog).toHaveCount(0);

  await open(task);
  await form.ended();
});

test('a created app is changed on its tab, and then deleted', async ({
  browserErrors,
  open,
  page,
  expectAccessible,
  picture,
}) => {
  const form = new TemplateForm(page);
  const fillForm = async () => {
    await open('/create/templates/default/nginx-with-identities');
    await form.nameApp('notes');
    await form.next();
    await form.pick(/^Namespace/, 'course');
    await form.next();
  };
  await fillForm();
  await expect(page.getByText('Ready to create')).toBeVisible();
  await form.next('Review');
  await form.next('Create');
  await form.ended();

  await fillForm();
  await expect(page.getByText('course/notes exists already')).toBeVisible();
  await page.getByRole('link', { name: 'Open the existing app' }).click();

  const dialog = page.getByRole('dialog');
  const choose = async (name: string) => {
    await page
      .getByRole('button', { name: 'Actions for notes', exact: true })
      .click();
    await page.getByRole('menuitem', { name }).click();
  };
  await choose('Change settings');
  const image = dialog.getByLabel('Image', { exact: true });
  await expect(image).toHaveValue('nginx:stable');
  await image.fill('nginx:1.29');
  await dialog.getByRole('button', { name: 'Review plan' }).click();
  await expect(dialog).toContainText(/\+ +image: nginx:1.29/);
  await expect(dialog.getByLabel(/^Reason/)).toBeInViewport();
  await giveReason(dialog, 'notes', 'Pin the version');
  await expectAccessible();
  await image.scrollIntoViewIfNeeded();
  await picture('change-settings');
  await dialog.getByRole('button', { name: 'Change settings' }).click();
  await expect(page.getByText('The settings are applied.').first()).toBeVisible(
    SOON,
  );

  await page.getByRole('tab', { name: 'Config' }).click();
  await expect(page.getByRole('cell', { name: 'nginx:1.29' })).toHaveCount(2);
  await expect(
    page.getByText('port-forward service/notes-client 8080:80'),
  ).toBeVisible();

  await open('/catalog/default/component/notes/stateful');
  await choose('Delete notes');
  await expect(dialog.getByRole('list', { name: 'Kept' })).toContainText(
    'html-notes-0',
  );
  await expect(dialog).toContainText('course/notes on practice');
  await dialog.getByLabel('Also delete the PVCs').check();
  await expect(dialog).toContainText('destroys all its data');
  const confirm = dialog.getByRole('button', { name: 'Delete notes' });
  await expect(confirm).toBeDisabled();
  await dialog.getByLabel('Type notes to confirm').fill('notes');
  await expectAccessible();
  await confirm.click();
  await expect(dialog).toContainText('Deleted; no PVCs kept.');
  // The result outlasts the app's place in the entity's list.
  await page.waitForResponse(
    async it => it.url().includes('/apps?') && !(await it.json()).items?.length,
  );
  await dialog.getByRole('button', { name: 'Close' }).click();
  await expect(page).toHaveURL(/\/stateful-apps\/practice\/course\/notes$/);
  await expect(page.getByText(/^course\/notes on .* was deleted$/)).toBeVisible(
    SOON,
  );
  await expect(page.getByText(/Check the name/)).toHaveCount(0);
  await expect(
    page.getByRole('row', { name: /The app was deleted/ }),
  ).not.toContainText('Healthy');
  await expect(dialog).toHaveCount(0);
  await expect
    .poll(() => ClusterApi.create().getPage('course', 'notes-0'), SOON)
    .toContain('NotFound');
  // The page keeps asking whether the app has returned.
  await page.close();
  expect(browserErrors.splice(0).filter(it => !it.includes('404'))).toEqual([]);
});
