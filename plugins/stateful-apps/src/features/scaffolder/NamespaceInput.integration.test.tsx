import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { http, HttpResponse } from 'msw';
import { FieldHarness } from '../../__testUtils__/FieldHarness';
import { mockServer } from '../../__testUtils__/mockServer';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { ClusterNamespacePicker } from './ClusterNamespacePicker';
import { ClaimFields } from './StorageClassPicker';

jest.setTimeout(60_000);

describe('typed form values', () => {
  const server = mockServer();
  const place = () => JSON.parse(screen.getByTestId('data').textContent!).place;

  it('takes a suggested namespace, or a typed one that matches a pattern', async () => {
    const namespaces = [{ name: 'team-a', exists: true }];
    const clusters = [
      { name: 'east', namespaces, namespacePatterns: ['team-*'] },
    ];
    server.use(
      http.get('http://localhost:7007/api/stateful-apps/create/options', () =>
        HttpResponse.json({ clusters }),
      ),
    );
    await renderWithBackend(
      <FieldHarness name="place" field={ClusterNamespacePicker} />,
    );
    const input = await screen.findByRole(
      'textbox',
      { name: /^Namespace/ },
      { timeout: 30_000 },
    );
    expect(place()).toEqual({ cluster: 'east' });

    await userEvent.click(input);
    await userEvent.click(screen.getByRole('option', { name: 'team-a' }));
    expect(place().namespace).toBe('team-a');

    await userEvent.clear(input);
    await userEvent.type(input, ' Team');
    expect(input).toBeInvalid();
    await userEvent.type(input, '-B');
    expect(input).toBeValid();
    expect(place().namespace).toBe('team-b');
  });

  it('takes a size with a space', async () => {
    const value = { type: 'claim', size: '1 Gi' } as const;
    await renderWithBackend(
      <ClaimFields id="a" value={value} onChange={jest.fn()} />,
    );
    expect(screen.getByDisplayValue('1 Gi')).toBeValid();
  });
});
