import { screen, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';

/** Selects a sub-tab by the start of its name. */
export async function openTab(name: string): Promise<void> {
  const tab = await screen.findByRole('tab', { name: new RegExp(`^${name}`) });
  await userEvent.click(tab);
}

/** The text of a replica's drawer, which is closed again afterwards. */
export async function detailsOf(pod: string): Promise<string> {
  await userEvent.click(await screen.findByLabelText(`Details of ${pod}`));
  const drawer = await screen.findByRole('dialog', { name: pod });
  const text = drawer.textContent ?? '';
  await userEvent.click(within(drawer).getByLabelText('Close'));
  return text;
}

/** Selects an entry of the menu in a restore point's row. */
export async function chooseInRow(
  row: HTMLElement,
  entry: string | RegExp,
): Promise<void> {
  await userEvent.click(within(row).getByLabelText(/^More actions/));
  await userEvent.click(within(screen.getByRole('menu')).getByText(entry));
}
