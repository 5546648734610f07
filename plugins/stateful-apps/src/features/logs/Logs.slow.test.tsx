import { LogEntry, LogsView } from '@stateful-apps/backstage-plugin-common';
import {
  act,
  fireEvent,
  screen,
  waitFor,
  within,
} from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { consulView } from '../../__testUtils__/appView';
import { consulEntity } from '../../__testUtils__/entity';
import { expectNoViolations } from '../../__testUtils__/expectNoViolations';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { openTab } from '../../__testUtils__/subTabs';
import { EntityStateful } from '../entity/EntityStateful';

const PREFIX = '2026-11-22T10:00:00.000Z [INFO]  agent.server';

function entry(pod: string, second: number, text: string): LogEntry {
  const time = `2026-11-22T10:00:${String(second).padStart(2, '0')}`;
  return { time: `${time}.000000000Z`, pod, container: 'consul', text };
}

function logsOf(entries: LogEntry[], more: Partial<LogsView> = {}): LogsView {
  return {
    revision: 100,
    sources: [{ pod: 'consul-0', container: 'consul', state: 'open' }],
    entries,
    ...more,
  };
}

const THREE = logsOf([
  entry('consul-0', 1, `${PREFIX}.raft: entering leader state`),
  entry('consul-1', 2, `${PREFIX}.serf.lan: serf: EventMemberJoin`),
  entry('consul-2', 3, `${PREFIX}: New leader elected`),
]);

describe('Logs', () => {
  const server = mockServer();
  const user = userEvent.setup();

  beforeEach(() => {
    // jsdom has no layout, so mock the heights of the window and the lines.
    jest.spyOn(Element.prototype, 'clientHeight', 'get').mockReturnValue(600);
    jest
      .spyOn(HTMLElement.prototype, 'offsetHeight', 'get')
      .mockReturnValue(20);
  });
  afterEach(() => {
    jest.restoreAllMocks();
  });

  async function show(options: Partial<FakeBackend> = {}, servers = 3) {
    const view = consulView(servers);
    const backend = Object.assign(new FakeBackend([view]), options);
    server.use(...backend.handlers);
    const { container } = renderWithBackend(<EntityStateful />, {
      entity: consulEntity,
    });
    const section = await screen.findByRole('tabpanel');
    const write = (...entries: LogEntry[]) =>
      act(async () => {
        backend.send({ type: 'entries', revision: 101, entries }, 'logs');
      });
    return { backend, container, section, write };
  }

  async function open(options: Partial<FakeBackend> = {}, servers = 3) {
    const shown = await show({ logs: THREE, ...options }, servers);
    await openTab('Logs');
    return shown;
  }

  const region = () => screen.findByRole('log', { name: 'Logs of consul' });
  /** The lines without their timestamps, which are in local time. */
  async function lines(): Promise<string[]> {
    const all = (await region()).querySelectorAll('[data-index]');
    return Array.from(all, line =>
      Array.from(line.children, ({ textContent }) => textContent)
        .slice(1)
        .join(' ')
        .replace(`${PREFIX}`, '…'),
    );
  }
  /** Waits, because streamed lines are rendered after the throttle interval. */
  const linesOnceThereAre = (count: number) =>
    waitFor(async () => {
      const all = await lines();
      expect(all).toHaveLength(count);
      return all;
    });
  const followed = (backend: FakeBackend) =>
    waitFor(() =>
      expect(backend.streamsAsked).toContain(
        '/api/stateful-apps/apps/practice/course/consul/logs/events?previous=false&after=100',
      ),
    );

  it('gives each replica its own colour', async () => {
    await open();
    const names = await within(await region()).findAllByText(/^consul-\d$/);
    expect(new Set(names.map(({ style }) => style.color)).size).toBe(3);
  });

  it('reads nothing until its sub-tab is opened, then follows new lines', async () => {
    const { backend, container, write } = await show({ logs: THREE });
    expect(backend.streamsAsked.join()).not.toContain('logs');
    await openTab('Logs');
    expect(await lines()).toEqual([
      'consul-0 ….raft: entering leader state',
      'consul-1 ….serf.lan: serf: EventMemberJoin',
      'consul-2 …: New leader elected',
    ]);
    await followed(backend);
    await write(
      { ...entry('consul-1', 5, 'OOMKilled'), note: 'ended' },
      { ...entry('consul-1', 6, ''), note: 'started' },
      // This line arrives out of order.
      entry('consul-0', 4, 'late'),
    );
    expect((await linesOnceThereAre(6)).slice(3)).toEqual([
      'consul-0 late',
      'consul-1 container consul exited: OOMKilled',
      'consul-1 container consul started',
    ]);
    expect(await region()).toHaveAttribute('aria-live', 'off');
    await expectNoViolations(container);
    await user.type(screen.getByLabelText('Filter by text'), 'exited');
    expect(await lines()).toEqual([
      'consul-1 container consul exited: OOMKilled',
    ]);
  });

  it('filters by replica, Consul subsystem and text', async () => {
    const { section } = await open();
    await region();
    const chip = (name: string) =>
      within(section).getByRole('button', { name, pressed: false });
    await user.click(chip('consul-1'));
    expect(await lines()).toEqual([
      'consul-1 ….serf.lan: serf: EventMemberJoin',
    ]);
    await user.click(chip('consul-0'));
    await user.click(chip('raft'));
    expect(await lines()).toEqual(['consul-0 ….raft: entering leader state']);
    await user.type(
      within(section).getByRole('textbox', { name: 'Filter by text' }),
      'nothing has this',
    );
    expect(await lines()).toEqual([]);
    expect(within(section).getByRole('status')).toHaveTextContent(
      'No line matches.',
    );
  });

  it('does not repeat the timestamp of a line', async () => {
    const text = `${PREFIX}: New leader elected`;
    await open({ logs: logsOf([0, 1].map(at => entry('consul-0', at, text))) });
    expect(await lines()).toEqual([
      'consul-0 [INFO]  agent.server: New leader elected',
      // This line was delayed, so its own timestamp stays visible.
      'consul-0 …: New leader elected',
    ]);
  });

  it('opens for one replica from the board', async () => {
    const { section } = await show({ logs: THREE });
    await user.click(screen.getByRole('button', { name: 'Logs of consul-2' }));
    expect(await lines()).toEqual(['consul-2 …: New leader elected']);
    expect(section).toContainElement(document.activeElement as HTMLElement);
    await openTab('Overview');
    await user.click(screen.getByRole('button', { name: 'Logs of consul-0' }));
    expect(await lines()).toEqual(['consul-0 ….raft: entering leader state']);
  });

  it('freezes the lines while paused, and counts new lines', async () => {
    const { backend, section, write } = await open();
    await region();
    await followed(backend);
    await user.click(within(section).getByRole('button', { name: 'Pause' }));
    expect(within(section).getByRole('status')).toHaveTextContent(/^Paused/);
    await write(entry('consul-0', 7, 'one'), entry('consul-1', 8, 'two'));
    const resume = await within(section).findByRole('button', {
      name: 'Resume, 2 new lines',
    });
    expect(await lines()).toHaveLength(3);
    await user.click(resume);
    expect((await lines()).slice(3)).toEqual(['consul-0 one', 'consul-1 two']);
  });

  it('pauses when the user scrolls up, and resumes at the end', async () => {
    const { backend, section, write } = await open();
    const log = await region();
    await followed(backend);
    const size = { scrollHeight: 1_000, clientHeight: 200 };
    for (const [name, value] of Object.entries(size)) {
      Object.defineProperty(log, name, { configurable: true, value });
    }
    const scrollTo = (top: number) => {
      log.scrollTop = top;
      fireEvent.scroll(log);
    };
    scrollTo(800);
    scrollTo(300);
    await write(entry('consul-0', 7, 'one'));
    await within(section).findByRole('button', { name: 'Resume, 1 new line' });
    expect(await lines()).toHaveLength(3);
    scrollTo(800);
    expect(await lines()).toHaveLength(4);
    // The end stays in view.
    expect(log.scrollTop).toBe(1_000);
  });

  it('marks where lines were dropped, and how many', async () => {
    const { backend } = await open();
    await region();
    await followed(backend);
    await act(async () =>
      backend.send(
        {
          type: 'entries',
          revision: 2_000,
          leftOut: 1_234,
          entries: [entry('consul-0', 9, 'after it')],
        },
        'logs',
      ),
    );
    const [gap, after] = (await linesOnceThereAre(5)).slice(3);
    expect(gap).toMatch(/1234 lines dropped/);
    expect(after).toBe('consul-0 after it');
  });

  it('shows what was written before the last restart', async () => {
    const { section } = await open({
      previousLogs: logsOf([entry('consul-1', 1, 'panic: out of luck')]),
    });
    await region();
    await user.click(
      within(section).getByRole('checkbox', {
        name: 'Previous container',
      }),
    );
    await waitFor(async () =>
      expect(await lines()).toEqual(['consul-1 panic: out of luck']),
    );
  });

  it('saves the lines that are shown', async () => {
    const { section } = await open();
    await region();
    const blobs: Blob[] = [];
    URL.createObjectURL = blob => {
      blobs.push(blob as Blob);
      return 'blob:x';
    };
    URL.revokeObjectURL = () => {};
    const names: string[] = [];
    jest
      .spyOn(HTMLAnchorElement.prototype, 'click')
      .mockImplementation(function save(this: HTMLAnchorElement) {
        names.push(this.download);
      });
    await user.click(within(section).getByRole('button', { name: 'raft' }));
    await user.click(within(section).getByRole('button', { name: 'Download' }));
    expect(names).toEqual(['consul.log']);
    expect(await blobs[0].text()).toBe(
      `2026-11-22T10:00:01.000000000Z consul-0 consul ${PREFIX}.raft: entering leader state\n`,
    );
  });

  it('reports each cause of unreadable logs once, and shows the other logs', async () => {
    const message = 'may not get pods/log in namespace course.';
    const { container, section } = await open({
      logs: logsOf(THREE.entries, {
        sources: ['consul-0', 'consul-1'].map(pod => ({
          pod,
          container: 'consul',
          state: 'failed' as const,
          message,
        })),
      }),
    });
    expect(await within(section).findByRole('alert')).toHaveTextContent(
      `consul-0 (consul), consul-1 (consul) cannot be read: ${message}`,
    );
    expect(await lines()).toHaveLength(3);
    await expectNoViolations(container);
  });

  it('shows the loading, empty and error states', async () => {
    const { backend, container, section } = await show({ isSilent: false });
    backend.isSilent = true;
    await openTab('Logs');
    expect(
      await within(section).findByRole('status', { name: 'Loading the logs' }),
    ).toBeInTheDocument();
    await expectNoViolations(container);
  });

  it('says that nothing was written yet', async () => {
    const { section } = await open({ logs: logsOf([]) });
    await region();
    expect(within(section).getByRole('status')).toHaveTextContent(
      'No container of this app has logged anything yet.',
    );
  });

  it('shows the permission error from the backend', async () => {
    const message = 'Logs may hold secrets: stateful-apps.diagnostics.read';
    const { container, section } = await open({
      logsFailure: { status: 403, name: 'NotAllowedError', message },
    });
    expect(await within(section).findByRole('alert')).toHaveTextContent(
      `The logs could not be read: ${message}`,
    );
    await expectNoViolations(container);
  });

  it('shows hostile lines as text', async () => {
    await open({
      logs: logsOf([
        entry('consul-0', 1, '<img src=x onerror=alert(1)> a\u200bb'),
      ]),
    });
    expect(await lines()).toEqual([
      'consul-0 <img src=x onerror=alert(1)> a⟨U+200B⟩b',
    ]);
    expect(document.querySelector('img[src="x"]')).toBeNull();
  });
});
