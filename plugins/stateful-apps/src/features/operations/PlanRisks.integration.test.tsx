import { renderInTestApp } from '@backstage/test-utils';
import { screen } from '@testing-library/react';
import { PlanRisks } from './PlanRisks';

it('lists what remains to do in the source, with its command as code', async () => {
  const followUp = ['Set the count.', 'Resume: `flux resume <b>`.'];
  await renderInTestApp(<PlanRisks plan={{ id: 'a', followUp }} />);
  expect(screen.getByRole('note')).toHaveTextContent('Set the count.');
  expect(screen.getByText('flux resume <b>').tagName).toBe('CODE');
});
