import { renderInTestApp } from '@backstage/frontend-test-utils';
import { screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { InlinePages } from './IdentityPagesPicker';

it('shows the page of a removed replica, so that it can be cleared', async () => {
  const onChange = jest.fn();
  renderInTestApp(
    <InlinePages
      id="pages"
      replicas={1}
      pages={{ '1': '<p>B</p>' }}
      onChange={onChange}
    />,
  );
  await userEvent.clear(await screen.findByLabelText('Page of replica 1'));
  expect(onChange).toHaveBeenLastCalledWith({});
});
