import { fireEvent, screen, waitFor } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expectNoViolations } from '../../__testUtils__/expectNoViolations';
import { mockServer } from '../../__testUtils__/mockServer';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { ProtectionAnswer } from './ProtectionAnswer';
import { ProtectionSummary } from './ProtectionSummary';

const server = mockServer();
const app = { cluster: 'one', namespace: 'shop', name: 'db' };
const TESTS = '*/apps/one/shop/db/restore-tests';
const ago = (minutes: number) =>
  new Date(Date.now() - minutes * 60_000).toISOString();
const passed = {
  id: 'a',
  state: 'passed',
  engine: 'postgresql',
  reason: 'PostgreSQL read 3 tables.',
  copy: 'auto-1',
  ordinal: 0,
  takenAt: ago(320),
  startedAt: ago(190),
  usableSeconds: 61,
};
const failed = { ...passed, id: 'b', state: 'failed', reason: '<b>Gone</b>.' };
const ALL = ['backup.rehearse', 'backup.restore', 'diagnostics.read'];

async function show(status: object, permissions = ALL) {
  const posted: string[] = [];
  server.use(
    http.get('*/access', () =>
      HttpResponse.json({
        permissions: permissions.map(it => `stateful-apps.${it}`),
      }),
    ),
    http.get(TESTS, () =>
      HttpResponse.json({
        items: [failed, { ...passed, engine: 'files' }].map(test => ({
          ...app,
          test,
        })),
      }),
    ),
    http.get(`${TESTS}/b/log`, () => HttpResponse.json({ log: '<i>x</i>' })),
    http.post(`${TESTS}*`, ({ request }) => {
      posted.push(request.url.replace(/.*\/db\//, ''));
      const error = { name: 'ConflictError', message: 'It has no snapshot.' };
      return request.url.endsWith('accept')
        ? HttpResponse.json(failed)
        : HttpResponse.json(
            { error, response: { statusCode: 409 } },
            { status: 409 },
          );
    }),
  );
  const test = { reason: 'Why.', testedAt: ago(185), ...status };
  const protection = { state: 'protected', reason: '', test };
  const view = { ref: app, set: {}, verdict: {}, protection };
  const { container } = renderWithBackend(
    <>
      <ProtectionAnswer view={view} isOutdated={false} details="" />
      <ProtectionSummary view={view} protection={protection} />
    </>,
  );
  const word = await screen.findByText(/^Restore test: /);
  return { word, line: container, posted };
}

it('shows a pass with its figures, and why a test does not start', async () => {
  const { word, line, posted } = await show({ state: 'passed', last: passed });
  expect(word.className).toContain('good');
  expect(line).toHaveTextContent(
    /Restore test: Passed3 h ago.*the copy was 2 h old, usable after 2 min/,
  );
  fireEvent.click(screen.getByText('Test now'));
  await screen.findByText(/could not be started: It has no snapshot/);
  expect(posted).toEqual(['restore-tests']);
});

it.each([
  ['readable', /Files readable.*Why\./],
  ['never', /Never tested.*Why\./],
  ['not-tested', /Not tested.*Why\./],
])('does not show %s as a pass', async (state, text) => {
  const { word, line } = await show({ state });
  expect(word.className).not.toContain('good');
  expect(line).toHaveTextContent(text);
});

it("shows a pass's note, a running test, and why none is scheduled", async () => {
  const { line } = await show({
    state: 'passed',
    last: { ...passed, code: 'Shrunk' },
    running: { startedAt: ago(2.1) },
    skipped: 'Too large.',
  });
  expect(line).toHaveTextContent(/running for 2 min\..*Why\..*Too large\./);
  expect(screen.getByRole('button', { name: 'Test now' })).toBeDisabled();
});

const acceptable = { state: 'failed', last: failed, isAcceptable: true };

it('lists the results with their logs, and accepts in two steps', async () => {
  const { line, posted } = await show(acceptable);
  fireEvent.click(screen.getByText('Show results'));
  const [, first, second] = await screen.findAllByRole('row');
  expect(first).toHaveTextContent(
    /Failed.*\d:\d\d.* \(db-0\).*old<b>Gone<\/b>/,
  );
  expect(second).toHaveTextContent('Files readable');
  fireEvent.click(screen.getAllByText('Show the log')[0]);
  await screen.findByText('<i>x</i>');
  fireEvent.click(screen.getByText('Accept the result'));
  await expectNoViolations(line);
  fireEvent.click(screen.getByText('Accept that the data is gone'));
  await waitFor(() => expect(posted).toEqual(['restore-tests/b/accept']));
});

it('offers a reader only the results', async () => {
  await show(acceptable, ['app.read']);
  fireEvent.click(screen.getByText('Show results'));
  await screen.findByRole('table');
  await waitFor(() =>
    expect(screen.getAllByRole('button').map(it => it.textContent)).toEqual([
      'Hide results',
    ]),
  );
});
