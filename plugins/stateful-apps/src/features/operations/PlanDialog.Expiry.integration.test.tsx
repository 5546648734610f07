import { renderInTestApp } from '@backstage/frontend-test-utils';
import { screen } from '@testing-library/react';
import { ServerClock } from '../../hooks/useNow';
import { Expiry } from './PlanDialog';

describe('Expiry', () => {
  it('never shows more than the full lifetime of a plan, despite clock skew', async () => {
    const now = Date.now();
    const plan = {
      madeAt: new Date(now).toISOString(),
      expiresAt: new Date(now + 600_000).toISOString(),
    };
    renderInTestApp(
      <ServerClock.Provider value={-60_000}>
        <Expiry plan={plan} />
      </ServerClock.Provider>,
    );
    expect(await screen.findByRole('timer')).toHaveTextContent(
      'plan expires in 10:00',
    );
  });
});
