import { TemplateForm } from './support/TemplateForm';
import { expect, test } from './support/test';

const TEMPLATES = '/create/templates/default';

test('the Consul form has at most 8 fields and 200 words', async ({
  open,
  page,
}) => {
  await open(`${TEMPLATES}/consul-cluster`);
  const form = new TemplateForm(page);
  const content = page.locator('.MuiStepper-root + div');
  let fields = 0;
  let words = 0;
  const count = async (lastText: string) => {
    await expect(content).toContainText(lastText);
    fields += await content
      .locator('input:not([type=radio], [type=hidden]), [role=radiogroup]')
      .count();
    words += (await content.innerText()).match(/\w\S*/g)!.length;
  };
  await form.nameApp('shop');
  await count('Show all settings');
  await form.next();
  await form.pick(/^Namespace/, 'course');
  await count('Size of each volume');
  await form.next();
  await count('hashicorp/consul:1.22.5 no longer gets fixes');
  await form.next('Review');
  await count('Encrypt gossip');
  await expect(content.getByRole('row').first()).toHaveText(/^Name\s*shop$/);
  for (const name of ['Image hashicorp/consul:1.22.5', 'Storage type PVC']) {
    await expect(page.getByRole('row', { name })).toBeVisible();
  }
  expect(fields).toBeLessThanOrEqual(8);
  expect(words).toBeLessThanOrEqual(200);
});

test('settings that are hidden again reach the preflight and the review', async ({
  open,
  page,
}) => {
  await open(`${TEMPLATES}/consul-cluster`);
  const form = new TemplateForm(page);
  await form.nameApp('shop');
  await form.field('Show all settings').check();
  await form.choose('tls', 'Off');
  await form.field('CPU request').fill('100');
  await form.field(/^Image$/).fill('1.22');
  await form.field('Show all settings').uncheck();
  await expect(form.field('CPU request')).toHaveCount(0);
  await form.next();
  await form.pick(/^Namespace/, 'course');
  await form.next();
  await expect(
    page.getByRole('list', { name: 'Findings' }).getByRole('listitem'),
  ).toHaveText([/CPU request is 100 cores/, /Enable TLS/]);
  await form.next('Review');
  for (const name of [
    'CPU request 100',
    'Image hashicorp/consul:1.22',
    'TLS between servers, HTTPS for clients Off',
  ]) {
    await expect(page.getByRole('row', { name })).toBeVisible();
  }
});

test('a mistake is named at its field, in words', async ({
  browserErrors,
  open,
  page,
}) => {
  await open(`${TEMPLATES}/nginx-with-identities`);
  const form = new TemplateForm(page);
  await form.nameApp('shop');
  await form.field('Show all settings').check();
  await form.field(/^Open a pull request/).check();
  const top = async (label: RegExp) =>
    (await form.field(label).boundingBox())!.y;
  expect(await top(/^Repository for/)).toBeLessThan(await top(/^Description/));
  const mistakes = [
    [/^Name/, 'My Shop', /lowercase letters/, ' shop '],
    [/^Repository for/, 'https://github.com/a/b', /owner\/repository/, 'a/b '],
    [/^CPU/, '0,5', /number of cores/, ' 0.5'],
    [/^Memory/, '256', /with its unit/, '256 MiB'],
    [/^Image$/, 'https://example.com/nginx', /without https/, 'nginx:1.29 '],
    [/^Image pull/, 'a, b', /one Secret/, ' '],
  ] as const;
  for (const [label, wrong] of mistakes) await form.field(label).fill(wrong);
  await form.next();
  for (const [label, , message] of mistakes) {
    await expect(form.field(label)).toHaveAttribute('aria-invalid', 'true');
    await expect(
      page.locator('p.Mui-error', { hasText: message }),
    ).toBeVisible();
  }
  await expect(page.getByText(/must match/)).toHaveCount(0);
  for (const [label, , , right] of mistakes)
    await form.field(label).fill(right);

  await form.field('Inline HTML').click();
  await form.field('Page of replica 1').fill('<script>alert(1)</script>');
  await form.next();
  await expect(page.getByText(/^Page of replica 1: /)).toBeVisible();
  await form.field(/^Generated/).click();
  await form.next();

  await form.field(/^Cluster/).fill('prod');
  await form.field(/^Namespace/).fill('my_shop');
  await form.field('Size of each volume').fill('10');
  await form.next();
  await expect(page.getByText(/^"my_shop" is not a valid/)).toBeVisible();
  await expect(page.getByText(/^Size of each volume: .*"10Gi"/)).toBeVisible();
  // The scaffolder's form logs each rejected page.
  expect(
    browserErrors
      .splice(0)
      .filter(it => !it.includes('Form validation failed')),
  ).toEqual([]);
});
