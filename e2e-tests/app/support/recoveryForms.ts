import { Locator, Page } from '@playwright/test';
import { consent } from './consent';
import { TemplateForm } from './TemplateForm';

/** Opens the repair template, and chooses an app by `namespace/name`. */
export async function chooseForRepair(page: Page, app: string): Promise<void> {
  await page.goto('/create/templates/default/repair-consul-cluster');
  await new TemplateForm(page).pick(/^App/, `${app} on `);
}

/** Starts the task from the plan's page. */
export async function startTask(page: Page): Promise<void> {
  const form = new TemplateForm(page);
  await form.next('Review');
  await form.next('Create');
}

/** Waits until the task's page shows this step as the one in progress. */
export async function reachStep(page: Page, name: string): Promise<void> {
  await page
    .getByTestId('step-label')
    .filter({ hasText: name })
    .getByRole('progressbar')
    .waitFor({ timeout: 300_000 });
}

/** Waits for the task's result or its error. */
export async function endOfTask(page: Page): Promise<Locator> {
  const end = page
    .getByTestId('text-output-box')
    .or(page.getByRole('alert').filter({ hasText: /^Error/ }));
  await end.waitFor({ timeout: 600_000 });
  return end;
}

/** Starts the task from the plan's page, and returns its result or its error. */
export async function createTask(page: Page): Promise<Locator> {
  await startTask(page);
  return endOfTask(page);
}

/** Waits for the plan in a form, and consents to it. */
export async function consentInForm(page: Page, name: string): Promise<void> {
  // It takes 90 s to be certain that a lost pod has stopped.
  await page
    .getByLabel('I accept this data loss')
    .waitFor({ timeout: 300_000 });
  await consent(page.locator('form'), name);
  await page.getByText(/^\s*Nothing starts until/).waitFor();
}
