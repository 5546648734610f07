import { AppView, TimelineEntry } from '@stateful-apps/backstage-plugin-common';
import { act, screen, waitFor, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { consulView } from '../../../__testUtils__/appView';
import { consulEntity } from '../../../__testUtils__/entity';
import { expectNoViolations } from '../../../__testUtils__/expectNoViolations';
import { FakeBackend } from '../../../__testUtils__/FakeBackend';
import { mockServer } from '../../../__testUtils__/mockServer';
import { NOW } from '../../../__testUtils__/now';
import { recordedTimeline } from '../../../__testUtils__/recordedTimeline';
import { renderWithBackend } from '../../../__testUtils__/renderWithBackend';
import { openTab } from '../../../__testUtils__/subTabs';
import { EntityStateful } from '../../entity/EntityStateful';

/** The timeline of a Consul cluster that lost two servers. */
const story = recordedTimeline(
  'consul-no-volume',
  'consul-quorum-lost-survivor-has-data',
);

function entry(more: Partial<TimelineEntry> = {}): TimelineEntry {
  return {
    at: NOW,
    lane: 'identity',
    ordinal: 1,
    reason: 'PodReplaced',
    sentence: 'consul-1 has a new pod.',
    evidence: [{ object: 'Pod/consul-1', field: 'metadata.uid', value: 'b' }],
    ...more,
  };
}

describe('Timeline', () => {
  const server = mockServer();
  const user = userEvent.setup();

  async function open(
    options: Partial<FakeBackend> = {},
    more: Partial<AppView> = {},
  ) {
    const view = consulView(3, { timeline: 1, ...more });
    const backend = Object.assign(new FakeBackend([view]), options);
    server.use(...backend.handlers);
    const { container } = renderWithBackend(<EntityStateful />, {
      entity: consulEntity,
    });
    await openTab('History');
    const section = await screen.findByRole('region', { name: 'Timeline' });
    return { backend, container, section, view };
  }

  async function rows(): Promise<string[][]> {
    const table = await screen.findByRole('table', { name: 'Timeline' });
    return within(table)
      .getAllByRole('row')
      .slice(1)
      .map(row =>
        within(row)
          .getAllByRole('cell')
          .slice(1)
          .map(({ textContent }) => textContent!),
      );
  }

  it.each(['AppDeleted', 'SetDeleted'])(
    'shows no status from %s on',
    async reason => {
      const before = '2020-01-01T00:00:00.000Z';
      await open({
        timeline: [
          entry({ reason: 'PodGone' }),
          entry({ reason }),
          entry({ at: before, lane: 'verdict', state: 'healthy' }),
        ],
      });
      expect((await rows()).map(([status]) => status)).toEqual([
        '',
        '',
        expect.stringMatching(/Healthy|Pods ready/),
      ]);
    },
  );

  it('lists events on one axis, each with the status at that time', async () => {
    const { container } = await open({ timeline: story });
    const [newest, ...older] = await rows();
    expect(newest[0]).toBe('Action required');
    expect(newest[1]).toBe('App');
    // An event with the same timestamp as a status change gets the new status.
    expect(older).toContainEqual([
      'Action required',
      'consul-2',
      'consul-2 has a new pod.',
    ]);
    expect(older).toContainEqual([
      'Action required',
      'Members',
      expect.stringMatching(/^There is no leader\. Writes fail/),
    ]);
    expect(older.at(-1)![0]).toBe('Healthy');
    await expectNoViolations(container);
  });

  // React's warning about a duplicate key would fail this test too.
  it('names a source once, even if a status has two values from it', async () => {
    await open({ timeline: story.slice(0, 1) });
    const table = await screen.findByRole('table', { name: 'Timeline' });
    await user.hover(table.querySelector('[data-fact]')!);
    const tooltip = await screen.findByRole('tooltip');
    expect(
      within(tooltip).getAllByText('/v1/operator/raft/configuration'),
    ).toHaveLength(1);
  });

  it('shows the source of an entry, and supports keyboard navigation', async () => {
    await open({
      timeline: [entry(), entry({ ordinal: 2, sentence: 'consul-2 too.' })],
    });
    const first = await screen.findByText('consul-1 has a new pod.');
    await user.hover(first);
    expect(await screen.findByRole('tooltip')).toHaveTextContent(
      /Pod\/consul-1 metadata\.uid/,
    );
    act(() => screen.getByRole('button', { name: 'Save as Markdown' }).focus());
    await user.tab();
    expect(document.activeElement).toContainElement(first);
    await user.keyboard('{ArrowDown}');
    expect(document.activeElement).toHaveTextContent('consul-2 too.');
  });

  it('gives a finished operation one row, with a link to its user', async () => {
    const timeline = ['done', 'started'].map(value =>
      entry({
        lane: 'action',
        sentence: `Restart: ${value}.`,
        initiator: 'user:default/ada',
        evidence: [{ object: 'repair/1', field: 'state', value }],
      }),
    );
    const { section } = await open({ timeline });
    expect(await rows()).toHaveLength(1);
    expect(within(section).getByRole('link', { name: /ada/ })).toBeVisible();
    await user.click(screen.getByText('Show its events (1)'));
    expect(section).toHaveTextContent('Restart: started.');
  });

  it('follows the app', async () => {
    const { backend, view } = await open({ timeline: [entry()] });
    expect(await rows()).toHaveLength(1);
    await backend.streamOpened();
    const joined = entry({ lane: 'member', sentence: 'consul-1 has joined.' });
    backend.timeline = [joined, entry()];
    await act(async () =>
      backend.send({
        type: 'view',
        revision: 2,
        view: { ...view, revision: 2, timeline: 2 },
      }),
    );
    await screen.findByText('consul-1 has joined.');
    expect(await rows()).toHaveLength(2);
  });

  it('shows older entries when asked', async () => {
    const many = Array.from({ length: 70 }, (_, index) =>
      entry({ sentence: `Entry ${index}.` }),
    );
    await open({ timeline: many });
    expect(await rows()).toHaveLength(50);
    const older = () => screen.queryByRole('button', { name: /^Show older/ });
    await user.click(older()!);
    await screen.findByText('Entry 69.');
    expect(await rows()).toHaveLength(70);
    expect(older()).not.toBeInTheDocument();
  });

  it('is saved in full as escaped Markdown, oldest first', async () => {
    const saved: Blob[] = [];
    const clicked = jest
      .spyOn(HTMLAnchorElement.prototype, 'click')
      .mockImplementation(() => {});
    URL.createObjectURL = blob => {
      saved.push(blob as Blob);
      return 'blob:timeline';
    };
    URL.revokeObjectURL = () => {};
    const many = Array.from({ length: 250 }, (_, index) =>
      entry({ sentence: `Entry ${index}.` }),
    );
    await open({
      timeline: [
        entry({
          lane: 'action',
          sentence: 'Made | <b>so</b>.',
          initiator: 'user:default/ada',
        }),
        entry({
          lane: 'verdict',
          was: 'needs-person',
          state: 'needs-person',
          sentence: 'All servers are lost.',
        }),
        ...story.slice(0, 1),
        ...many,
      ],
    });
    await user.click(
      await screen.findByRole('button', { name: 'Save as Markdown' }),
    );
    await waitFor(() => expect(clicked).toHaveBeenCalledTimes(1));
    clicked.mockRestore();
    const text = await saved[0].text();
    const lines = text.trimEnd().split('\n');
    expect(lines[0]).toBe('# Timeline of course/consul on practice');
    expect(lines.filter(line => line.startsWith('| 20'))).toHaveLength(253);
    expect(lines.at(-2)).toContain(
      '| App | **Action required.** All servers are lost. |',
    );
    expect(lines.at(-3)).toMatch(
      /^\| 2026-11-22 14:36:39 \| App \| \*\*Healthy → Action required\.\*\* /,
    );
    expect(lines.at(-1)).toBe(
      '| 2026-11-22 10:02:31 | Actions | Made \\| &lt;b>so&lt;/b>. By user:default/ada. | Pod/consul-1 metadata.uid: b |',
    );
  });

  it('shows a loading state', async () => {
    const { backend, container } = await open({ timeline: story });
    await rows();
    await openTab('Config');
    backend.isSilent = true;
    await openTab('History');
    expect(
      await screen.findByRole('status', { name: 'Loading the timeline' }),
    ).toBeInTheDocument();
    await expectNoViolations(container);
  });

  it('shows the empty state, and names unreadable resources', async () => {
    const { container, section } = await open(
      {},
      { notLive: [{ resource: 'nodes', state: 'forbidden', since: NOW }] },
    );
    expect(
      await within(section).findByText(/^No events have been recorded/),
    ).toBeInTheDocument();
    expect(section).toHaveTextContent('these resources cannot be read: nodes.');
    await expectNoViolations(container);
  });

  it('shows a load error, retries on request, and keeps the last result', async () => {
    const down = { status: 503, name: 'Error', message: 'no database' };
    const { backend, section, view, container } = await open({
      timeline: [entry()],
      timelineFailure: down,
    });
    expect(await within(section).findByRole('alert')).toHaveTextContent(
      'The timeline could not be loaded: no database',
    );
    await expectNoViolations(container);
    backend.timelineFailure = undefined;
    await user.click(screen.getByRole('button', { name: 'Try again' }));
    expect(await rows()).toHaveLength(1);
    expect(within(section).queryByRole('alert')).not.toBeInTheDocument();

    await backend.streamOpened();
    backend.timelineFailure = down;
    await act(async () =>
      backend.send({
        type: 'view',
        revision: 2,
        view: { ...view, revision: 2, timeline: 2 },
      }),
    );
    expect(await within(section).findByRole('alert')).toHaveTextContent(
      /could not be refreshed: no database/,
    );
    expect(await rows()).toHaveLength(1);
  });
});
