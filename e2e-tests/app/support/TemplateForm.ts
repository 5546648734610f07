import { expect, Locator, Page } from '@playwright/test';

/** The form of a software template, page by page, and the task that it starts. */
export class TemplateForm {
  constructor(private readonly page: Page) {}

  field(label: string | RegExp): Locator {
    return this.page.getByLabel(label);
  }

  /** Chooses one option of a select. */
  async pick(label: RegExp, option: string | RegExp): Promise<void> {
    await this.page.getByRole('button', { name: label }).click();
    await this.page.getByRole('option', { name: option }).first().click();
    // While the menu fades out, it is still focusable but hidden from screen
    // readers.
    await this.page.locator('.MuiPopover-root').waitFor({ state: 'detached' });
  }

  /** Chooses in a radio group whose options are not unique on the page. */
  async choose(field: string, option: string): Promise<void> {
    await this.page
      .locator(`[role=radiogroup][id$=_${field}]`)
      .getByLabel(option, { exact: true })
      .check();
  }

  /** The first page of both templates. */
  async nameApp(name: string): Promise<void> {
    await this.field(/^Name/).fill(name);
    // The guest's only group is preselected.
    await expect(this.field(/^Owner/)).toHaveValue(/guests/);
  }

  /** Moves to the next page of the form. */
  async next(button: 'Next' | 'Review' | 'Create' = 'Next'): Promise<void> {
    await this.page.getByRole('button', { name: button, exact: true }).click();
  }

  /** Starts the task and shows its log. */
  async start(): Promise<void> {
    await this.next('Create');
    await this.page.getByRole('button', { name: 'Show Logs' }).click();
  }

  /** Waits until the task has finished. */
  async ended(): Promise<void> {
    await expect(this.liveTab()).toBeVisible({ timeout: 180_000 });
  }

  /** The link that a finished task shows. */
  liveTab(): Locator {
    return this.page.getByRole('link', { name: 'Open the Stateful tab' });
  }

  /** A line of the task's log. Only the end of a long log is rendered. */
  logLine(text: string | RegExp): Locator {
    return this.page.getByText(text).first();
  }

  /** Follows the task's output link. */
  async openTab(): Promise<void> {
    await this.liveTab().click();
  }
}
