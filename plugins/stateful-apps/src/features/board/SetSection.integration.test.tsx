import { renderInTestApp } from '@backstage/frontend-test-utils';
import { screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { NOW } from '../../__testUtils__/now';
import { createFact } from '../../model/Fact';
import { SetSection } from './SetSection';

describe('SetSection', () => {
  it('makes its values reachable by keyboard, like the board', async () => {
    const row = (label: string, ...texts: string[]) => ({
      label,
      facts: texts.map(text =>
        createFact(text, text, { object: 'StatefulSet/web', field: 'spec' }),
      ),
    });
    const rows = [
      row('Replicas', '2 of 2'),
      row('Update strategy', 'RollingUpdate'),
      row('PodDisruptionBudgets', 'first', 'second'),
    ];
    renderInTestApp(<SetSection rows={rows} asOf={NOW} />);
    await screen.findByText('2 of 2');
    const focused = () =>
      document.activeElement?.hasAttribute('data-fact') &&
      document.activeElement.textContent;
    const user = userEvent.setup();
    while (!focused()) {
      await user.tab();
    }
    expect(focused()).toBe('2 of 2');
    await user.keyboard('{ArrowRight}');
    expect(focused()).toBe('RollingUpdate');
    await user.keyboard('{ArrowDown}{ArrowDown}');
    expect(focused()).toBe('second');
    await user.keyboard('{ArrowUp}{ArrowLeft}{ArrowLeft}');
    expect(focused()).toBe('2 of 2');
  });
});
