import { screen, waitFor } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { FieldHarness } from '../../__testUtils__/FieldHarness';
import { mockServer } from '../../__testUtils__/mockServer';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { ResolvedImage } from './ResolvedImage';

jest.setTimeout(60_000);

const server = mockServer();
const MIRROR = { consul: 'example.com/consul:1.21' };

it.each([
  [undefined, undefined, 'hashicorp/consul:1.22.5'],
  [' ', MIRROR, 'example.com/consul:1.21'],
  ['1.20 ', MIRROR, 'example.com/consul:1.20'],
  ['other/consul:1', MIRROR, 'other/consul:1'],
])('resolves %j with the defaults %j', async (image, defaultImages, used) => {
  server.use(
    http.get('http://localhost:7007/api/stateful-apps/create/options', () =>
      HttpResponse.json({ clusters: [], defaultImages }),
    ),
  );
  await renderWithBackend(
    <FieldHarness
      name="used"
      field={ResolvedImage}
      data={{ image, used: 'outdated' }}
    />,
  );
  await waitFor(() =>
    expect(screen.getByTestId('data')).toHaveTextContent(`"used":"${used}"`),
  );
});
