import { AppView, TrendsView } from '@stateful-apps/backstage-plugin-common';
import { act, screen, waitFor } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { consulView } from '../../../__testUtils__/appView';
import { expectNoViolations } from '../../../__testUtils__/expectNoViolations';
import { FakeBackend } from '../../../__testUtils__/FakeBackend';
import { mockServer } from '../../../__testUtils__/mockServer';
import { NOW } from '../../../__testUtils__/now';
import { renderWithBackend } from '../../../__testUtils__/renderWithBackend';
import { HistoryLanes } from '../HistoryLanes';
import { axisMax } from './chartModel';
import { RaftTrends } from './RaftTrends';
import { VolumeTrends } from './VolumeTrends';

const server = mockServer();
const user = userEvent.setup();

const ago = (minutes: number) =>
  new Date(Date.parse(NOW) - minutes * 60_000).toISOString();
const slider = (name: string) => screen.findByRole('slider', { name });
const focusedText = () =>
  document.activeElement?.getAttribute('aria-valuetext');
const metric = (values: Array<number | null>, total = 1) => ({
  series: [{ name: 'consul-1', values }],
  total,
});

function serve(view: AppView, trends: Partial<TrendsView>) {
  const backend = new FakeBackend([view]);
  backend.trends = trends;
  server.use(...backend.handlers);
  return backend;
}

describe('the history lanes', () => {
  it('reach states, gaps and events by keyboard', async () => {
    const view = consulView(3);
    serve(view, {
      lanes: [
        { spans: [{ from: ago(60), to: NOW, state: 'healthy' }] },
        {
          ordinal: 0,
          spans: [
            { from: ago(60), to: ago(30), state: 'healthy', isLeader: true },
            { from: ago(20), to: NOW, state: 'needs-person' },
          ],
        },
      ],
      events: [
        { at: ago(10), type: 'replacement', ordinal: 0, message: 'New PVC.' },
        { at: ago(5), type: 'backup-failed' },
      ],
    });
    const { container } = renderWithBackend(<HistoryLanes view={view} />);
    await user.click(await slider('App'));
    const read = [];
    for (const key of ['Down', 'Left', 'Left', 'Left', 'Down']) {
      await user.keyboard(`{Arrow${key}}`);
      read.push(focusedText());
    }
    expect(read).toEqual([
      expect.stringMatching(/^Pod replaced at .* New PVC\.$/),
      expect.stringMatching(/^Action required from .* to now \(20 min\)$/),
      expect.stringMatching(/^Not observed .*\(10 min\)$/),
      expect.stringMatching(/^Healthy, leader .*\(30 min\)$/),
      expect.stringMatching(/^Not observed .*\(1 h\)$/),
    ]);
    expect(screen.getByText(focusedText()!)).toBeVisible();
    expect(await slider('Repairs, backups')).toHaveAttribute(
      'aria-valuetext',
      expect.stringMatching(/^Backup failed/),
    );
    const tabStops = screen.getAllByRole('slider').filter(it => !it.tabIndex);
    expect(tabStops).toEqual([await slider('consul-1')]);
    await expectNoViolations(container);
  });

  it('keep the replica with a problem when compact', async () => {
    const view = consulView(50);
    const spans = [{ from: ago(9), to: NOW, state: 'needs-person' as const }];
    serve(view, { lanes: [{ spans }, { ordinal: 42, spans }] });
    renderWithBackend(<HistoryLanes view={view} compact />);
    await slider('consul-42');
    expect(screen.getAllByRole('slider')).toHaveLength(6);
    expect(screen.getByText(/^5 of 50 replicas/)).toBeVisible();
  });
});

describe('the trend charts', () => {
  it('break the line at a gap, and reach values by keyboard', async () => {
    const view = consulView(3);
    serve(view, { replicationLag: metric([1, 2, null, null, 30, 4], 7) });
    const { container } = renderWithBackend(<RaftTrends view={view} />);
    const chart = await slider('Replication lag');
    const path = chart.querySelector('path')?.getAttribute('d');
    expect(path?.replace(/[^A-Z]/g, '')).toBe('MLML');
    act(() => chart.focus());
    const read = [];
    for (const key of ['End', 'ArrowLeft', 'ArrowLeft', 'ArrowLeft', 'Home']) {
      await user.keyboard(`{${key}}`);
      read.push(focusedText()?.split('consul-1: ')[1]);
    }
    expect(read).toEqual(['4', '30', 'No data', '2', '1']);
    expect(screen.getByText('The 1 highest of 7 are shown.')).toBeVisible();
    expect(screen.getByText(/requires two probes/)).toBeVisible();
    await expectNoViolations(container);
  });

  it('share the range in the URL', async () => {
    const view = consulView(3);
    const backend = serve(view, {});
    renderWithBackend(
      <>
        <VolumeTrends view={view} />
        <RaftTrends view={view} />
      </>,
      { path: '/?range=24h' },
    );
    await waitFor(() => expect(backend.trendsAsked).toHaveLength(2));
    await user.click(screen.getAllByRole('button', { name: '7 d' })[0]);
    await waitFor(() =>
      expect(backend.trendsAsked).toEqual(['24h', '24h', '7d', '7d']),
    );
  });

  it('show why they failed, and retry', async () => {
    const view = consulView(3);
    const backend = serve(view, { writeRate: metric([1, 2]) });
    backend.trendsFailure = {
      status: 503,
      name: 'Error',
      message: 'No database.',
    };
    renderWithBackend(<RaftTrends view={view} />);
    const alert = await screen.findByRole('alert');
    expect(alert).toHaveTextContent('No database.');
    backend.trendsFailure = undefined;
    await user.click(alert.querySelector('button')!);
    expect(await slider('Write rate')).toBeVisible();
  });

  it.each([
    [0, 'count', 2],
    [37, 'count', 40],
    [850, 'count', 1000],
    [3000, 'bytes', 4096],
    [900 * 1024, 'bytes', 1024 ** 2],
    [1020, 'bytes', 1024],
  ] as const)('round the axis for %d (%s) to %d', (peak, unit, max) => {
    expect(axisMax(metric([peak]).series, unit)).toBe(max);
  });
});
