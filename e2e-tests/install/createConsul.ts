import { expect, Page } from '@playwright/test';
import { TemplateForm } from '../app/support/TemplateForm';
import { open } from './open';

/** Creates a Consul cluster from the template, and opens its tab. */
export async function createConsul(page: Page, name: string) {
  await open(
    page,
    '/create/templates/default/consul-cluster',
    'Show all settings',
  );
  const form = new TemplateForm(page);
  await form.field(/^Name/).fill(name);
  await form.field('Show all settings').check();
  await expect(form.field('Encrypt gossip')).toBeChecked();
  await form.field(/^Description/).fill('Made by a template');
  // In a new Backstage the guest is in no group, so no owner is preselected.
  await form.field(/^Owner/).fill('guests');
  await page.getByRole('option', { name: /guests/ }).click();
  await form.next();
  await form.pick(/^Namespace/, 'lab');
  await form.field(/^No volume/).click();
  await form.next();
  await expect(page.getByText(/^Ready to create/)).toBeVisible();
  await form.next('Review');
  await form.next('Create');
  await form.ended();

  await form.openTab();
}
