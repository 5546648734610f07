import { renderInTestApp } from '@backstage/frontend-test-utils';
import { AppView } from '@stateful-apps/backstage-plugin-common';
import { screen, within } from '@testing-library/react';
import { consulView } from '../../__testUtils__/appView';
import { expectNoViolations } from '../../__testUtils__/expectNoViolations';
import { Placement } from './Placement';

describe('Placement', () => {
  async function show(change: (view: AppView) => void = () => {}) {
    const view = consulView(3);
    change(view);
    const { container } = renderInTestApp(<Placement view={view} />);
    const table = await screen.findByRole('table', { name: 'Placement' });
    const rows = within(table)
      .getAllByRole('row')
      .slice(1)
      .map(row => row.textContent);
    return { container, rows };
  }

  it('shows the pods and volumes of each replica by node and zone', async () => {
    const { container, rows } = await show(view => {
      view.set.apart = {
        verdict: 'kept',
        sentence: 'No two pods may share a node.',
      };
    });
    expect(rows).toEqual([
      'anode-1consul-0 pod, volume',
      'bnode-2consul-1 pod, volume',
      'cnode-3consul-2 pod, volume',
    ]);
    expect(screen.getByText('Spread enforced.')).toBeInTheDocument();
    await expectNoViolations(container);
  });

  it('shows the volume of a missing pod, and pods that share a node', async () => {
    const { container, rows } = await show(view => {
      const [, second, third] = view.identities;
      second.place = view.identities[0].place;
      delete third.place;
      view.identities[0].place!.nodeReady = 'Unknown';
      view.set.apart = {
        verdict: 'shared',
        sentence: 'Lost together with one node: consul-0, consul-1 on node-1.',
      };
    });
    expect(rows).toEqual([
      'node-2consul-1 volume',
      'node-3consul-2 volume',
      'anode-1 (unreachable)consul-0 pod, volumeconsul-1 pod',
    ]);
    expect(screen.getByText('Not scheduled: consul-2.')).toBeInTheDocument();
    expect(screen.getByText('Pods share a node.')).toBeInTheDocument();
    await expectNoViolations(container);
  });
});
