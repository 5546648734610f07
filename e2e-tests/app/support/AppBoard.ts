import { expect, Locator, Page } from '@playwright/test';

/** The board of one app on an entity's tab. */
export class AppBoard {
  readonly root: Locator;
  readonly table: Locator;
  /** The second answer at the top. */
  readonly protection: Locator;

  constructor(
    private readonly page: Page,
    app: string,
  ) {
    this.table = page.getByRole('table', { name: `Replicas of ${app}` });
    const tabs = page.getByRole('tablist', { name: `Views of ${app}` });
    this.root = page.getByRole('article').filter({ has: tabs });
    this.protection = this.root.getByRole('region', {
      name: 'Can I get the data back?',
    });
  }

  /** A sub-tab, by the start of its name. */
  tab(name: string): Locator {
    return this.root.getByRole('tab', { name: new RegExp(`^${name}`) });
  }

  /** The state at the start of the status, such as "Healthy". */
  state(word: string): Locator {
    return this.root
      .locator('[aria-live=polite]')
      .getByText(word, { exact: true })
      .first();
  }

  /** The link from the status to the manual. A reason code that repeats the state has none. */
  reason(code: string): Locator {
    return this.root.getByRole('link', { name: new RegExp(`^${code}:`) });
  }

  /** Selects an entry of the menu in a restore point's row, with the keyboard. */
  async choose(row: Locator, name: RegExp): Promise<void> {
    await row.getByRole('button', { name: /^More actions/ }).press('Enter');
    await this.page.getByRole('menuitem', { name }).press('Enter');
  }

  /** Opens the drawer of a replica for the duration of a check. */
  async inDetails<T>(
    pod: string,
    check: (drawer: Locator) => Promise<T>,
  ): Promise<T> {
    await this.root.getByRole('button', { name: `Details of ${pod}` }).click();
    const drawer = this.page.getByRole('dialog', { name: pod });
    await expect(drawer).toBeVisible();
    const result = await check(drawer);
    await drawer.getByRole('button', { name: 'Close' }).click();
    return result;
  }

  /** The replicas' column headers, in order. */
  identities(): Locator {
    return this.table.locator('thead th').filter({ hasNotText: 'Replica' });
  }

  /** One row, by its header. */
  row(name: string): Locator {
    const head = this.page.getByRole('rowheader', { name, exact: true });
    return this.table.getByRole('row').filter({ has: head });
  }

  /** One replica's cell in a row. */
  cell(row: string, ordinal: number): Locator {
    return this.row(row).getByRole('cell').nth(ordinal);
  }
}
