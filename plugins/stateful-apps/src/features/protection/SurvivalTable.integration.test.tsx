import { renderInTestApp } from '@backstage/test-utils';
import { screen } from '@testing-library/react';
import { SurvivalTable } from './SurvivalTable';

it('answers each loss of each PVC, with the basis of the answer', async () => {
  const volume = {
    name: 'data-db-0',
    pvc: { answer: 'yes' },
    node: { answer: 'no', basis: 'assumed' },
    namespace: { answer: 'yes', basis: 'stated', statedBy: 'CronJob a' },
    cluster: { answer: 'unknown' },
  };
  await renderInTestApp(<SurvivalTable volumes={[volume]} />);
  const texts = role =>
    screen.getAllByRole(role).map(it => it.textContent.trim());
  expect(texts('columnheader')).toEqual([
    'Data',
    'PVC',
    'Node',
    'Namespace',
    'Cluster',
  ]);
  expect(texts('rowheader')).toEqual(['data-db-0']);
  expect(texts('cell')).toEqual([
    'Yes',
    'No (assumed)',
    'Yes (stated)',
    'Unknown',
  ]);
  expect(screen.getByText(/^Stated by CronJob a,/)).toBeVisible();
});
