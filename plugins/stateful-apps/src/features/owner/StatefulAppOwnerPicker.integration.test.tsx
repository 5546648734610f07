import { identityApiRef } from '@backstage/core-plugin-api';
import { mockApis, TestApiProvider } from '@backstage/test-utils';
import { act, fireEvent, render, screen } from '@testing-library/react';
import { useState } from 'react';
import { StatefulAppOwnerPicker } from './StatefulAppOwnerPicker';

const OwnerPicker = ({ formData = '', onChange }) => (
  <input value={formData} onChange={event => onChange(event.target.value)} />
);

function Form({ initial }) {
  const [formData, onChange] = useState(initial);
  const props = { formData, onChange, registry: { fields: { OwnerPicker } } };
  return <StatefulAppOwnerPicker {...props} />;
}

async function show(groups, initial) {
  const ownershipEntityRefs = ['user:default/ada', ...groups];
  const identity = mockApis.identity({ ownershipEntityRefs });
  render(
    <TestApiProvider apis={[[identityApiRef, identity]]}>
      <Form initial={initial} />
    </TestApiProvider>,
  );
  await act(async () => {});
  return screen.getByRole('textbox');
}

describe('StatefulAppOwnerPicker', () => {
  it('preselects the only group, and lets the user clear it', async () => {
    const field = await show(['group:default/a']);
    expect(field).toHaveValue('group:default/a');
    fireEvent.change(field, { target: { value: '' } });
    expect(field).toHaveValue('');
  });

  it('does not choose between groups', async () => {
    expect(await show(['group:default/a', 'group:default/b'])).toHaveValue('');
  });

  it('keeps an owner that is already chosen', async () => {
    const field = await show(['group:default/a'], 'user:default/ada');
    expect(field).toHaveValue('user:default/ada');
  });
});
