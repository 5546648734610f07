import { renderInTestApp } from '@backstage/test-utils';
import { AppListView } from '@stateful-apps/backstage-plugin-common';
import { screen } from '@testing-library/react';
import { NotAnnotated, NotFound } from './NotFound';

function entity(key: string, value: string) {
  const metadata = { name: 'shop', annotations: { [key]: value } };
  return { apiVersion: 'backstage.io/v1alpha1', kind: 'Component', metadata };
}

const KEY = 'stateful-apps.io/statefulset';
const list = {
  clusters: [
    { name: 'prod', state: 'failed', notLive: [], configProblems: ['A typo.'] },
  ],
} as unknown as AppListView;

describe('the tab without apps', () => {
  it('leads with a syntax error, and does not mention permissions', async () => {
    await renderInTestApp(<NotFound entity={entity(KEY, 'web')} list={list} />);
    const title = screen.getByRole('heading', { name: /Invalid annotation/ });
    expect(title.nextElementSibling).toHaveTextContent(
      '"web" has no namespace',
    );
    expect(screen.queryByText(/permission/)).not.toBeInTheDocument();
  });

  it('leads with a misspelt annotation key', async () => {
    await renderInTestApp(<NotAnnotated entity={entity(`${KEY}s`, 'a/b')} />);
    expect(screen.getByText(/Did you mean/)).toHaveTextContent(`"${KEY}"`);
  });

  it('shows config mistakes before permissions', async () => {
    const { container } = await renderInTestApp(
      <NotFound entity={entity(KEY, 'a/b')} list={list} />,
    );
    expect(container).toHaveTextContent(/A typo\..*permission/);
  });
});
