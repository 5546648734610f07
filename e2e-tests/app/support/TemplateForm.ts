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
    // While it fades away, a keyboard would still reach what readers no longer see.
    await expect(this.page.locator('.MuiPopover-root')).toHaveCount(0);
  }

  /** The first page of both templates. */
  async nameApp(name: string): Promise<void> {
    await this.field(/^Name/).fill(name);
    await this.field(/^Description/).fill('Made by a template');
    // The guest's only group is preselected.
    await expect(this.field(/^Owner/)).toHaveValue(/guests/);
  }

  /** The page that follows, once it is shown. */
  async next(button: 'Next' | 'Review' | 'Create' = 'Next'): Promise<void> {
    await this.page.getByRole('button', { name: button, exact: true }).click();
  }

  /** Starts the task; its log is in sight from then on. */
  async start(): Promise<void> {
    await this.next('Create');
    await this.page.getByRole('button', { name: 'Show Logs' }).click();
  }

  /** Waits until the task has come to its end. */
  async ended(): Promise<void> {
    await expect(this.liveTab()).toBeVisible({ timeout: 180_000 });
  }

  /** What the task ends with. */
  liveTab(): Locator {
    return this.page.getByRole('link', { name: 'Open the Stateful tab' });
  }

  /** A line of the task's log; of a long log the end is in sight. */
  logLine(text: string | RegExp): Locator {
    return this.page.getByText(text).first();
  }

  /** Where the task's output leads. */
  async openTab(): Promise<void> {
    await this.liveTab().click();
  }
}
