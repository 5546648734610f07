import { AdviceView } from '@stateful-apps/backstage-plugin-common';
import { advise } from '@stateful-apps/engine/recommendations';
import { loadFixture } from '@stateful-apps/engine/testUtils';
import { act, screen, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { consulView } from '../../__testUtils__/appView';
import { consulEntity } from '../../__testUtils__/entity';
import { expectNoViolations } from '../../__testUtils__/expectNoViolations';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { NOW } from '../../__testUtils__/now';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { openTab } from '../../__testUtils__/subTabs';
import { EntityStateful } from '../entity/EntityStateful';

/** The backend's recommendations for the course's Consul without volumes. */
function recorded(): AdviceView {
  return { ...advise(loadFixture('consul-no-volume')), asOf: NOW };
}

describe('Advice', () => {
  const server = mockServer();
  const user = userEvent.setup();

  async function show(options: Partial<FakeBackend> = {}) {
    const view = consulView(3, { advice: { high: 1, medium: 3, low: 2 } });
    const backend = Object.assign(new FakeBackend([view]), options);
    server.use(...backend.handlers);
    const { container } = renderWithBackend(<EntityStateful />, {
      entity: consulEntity,
    });
    const tab = await screen.findByRole('tab', { name: /^Recommendations/ });
    return { backend, container, tab, view };
  }

  async function open(options: Partial<FakeBackend> = {}) {
    const shown = await show(options);
    await openTab('Recommendations');
    const section = await screen.findByRole('region', {
      name: 'Recommendations',
    });
    return { ...shown, section };
  }

  async function unfold(name: RegExp) {
    const button = await screen.findByRole('button', { name, expanded: false });
    act(() => button.focus());
    await user.keyboard('{Enter}');
    return button.closest('li')!;
  }

  it('shows only the headlines at first, and the risk of a high one', async () => {
    const advice = recorded();
    const { container, section } = await open({ advice });
    await within(section).findByText(/is not on a volume/);
    for (const { sentence, severity, risk, where } of advice.items) {
      expect(section).toHaveTextContent(sentence);
      expect(section.textContent.includes(risk)).toBe(severity === 'high');
      expect(section).not.toHaveTextContent(where);
    }
    await expectNoViolations(container);
  });

  it('shows counts, and loads nothing until its sub-tab is opened', async () => {
    const { backend, tab } = await show({ advice: recorded() });
    expect(tab).toHaveTextContent('Recommendations (6, 1 high)');
    expect(backend.adviceAsked).toBe(0);
  });

  it('shows the risk, fix and location of each recommendation', async () => {
    const { backend, container } = await open({ advice: recorded() });
    const entry = await unfold(/is not on a volume/);
    expect(backend.adviceAsked).toBe(1);
    expect(entry).toHaveTextContent(/^High\./);
    expect(entry).toHaveTextContent(/Risk.*at once loses quorum/);
    expect(entry).toHaveTextContent(/Fix.*Give each replica a PVC/);
    expect(entry).toHaveTextContent(
      /WhereIn StatefulSet common-fixtures\/consul/,
    );
    await user.click(within(entry).getByRole('button', { name: /^Evidence/ }));
    expect(
      within(entry).getByRole('cell', { name: 'spec.volumeClaimTemplates' }),
    ).toBeInTheDocument();
    await expectNoViolations(container);
  });

  it('omits the managing tool, and shows dismissed ones after a click', async () => {
    const inputs = loadFixture('consul-no-volume');
    inputs.statefulSet.annotations = {
      'meta.helm.sh/release-name': 'shop',
      'stateful-apps.io/dismissed-recommendations': 'NoPersistence',
    };
    const { section } = await open({
      advice: { ...advise(inputs), asOf: NOW },
    });
    const button = await within(section).findByRole('button', {
      name: 'Show dismissed (1)',
    });
    expect(section).not.toHaveTextContent(/is not on a volume|ManagedBySource/);
    await user.click(button);
    expect(section).toHaveTextContent(/is not on a volume/);
  });

  it('offers the patch for copying, also by keyboard', async () => {
    const { container } = await open({ advice: recorded() });
    const entry = await unfold(/No PodDisruptionBudget covers/);
    expect(entry).toHaveTextContent(
      'New object PodDisruptionBudget common-fixtures/consul',
    );
    expect(entry).toHaveTextContent(
      'kubectl -n common-fixtures apply -f advice.yaml',
    );
    const copied = jest.fn();
    document.execCommand = jest.fn(() => {
      copied(document.getSelection()?.toString());
      return true;
    });
    act(() =>
      within(entry)
        .getByRole('button', { name: /^Evidence/ })
        .focus(),
    );
    await user.tab();
    expect(document.activeElement).toHaveAccessibleName(
      'Copy the YAML of “No PodDisruptionBudget covers the pods.”',
    );
    await user.keyboard('{Enter}');
    expect(copied.mock.calls[0][0]).toMatch(
      /^apiVersion: policy\/v1\nkind: PodDisruptionBudget\n/,
    );
    await expectNoViolations(container);
  });

  it('warns if a patch recreates the object', async () => {
    await open({ advice: recorded() });
    const entry = await unfold(/is not on a volume/);
    expect(entry).toHaveTextContent(/Kubernetes rejects this change/);
    expect(entry).toHaveTextContent(
      /> after\.yaml && .+ --dry-run=server -f - && kubectl replace --force --cascade=orphan/,
    );
  });

  it('shows a loading state', async () => {
    const { backend, container } = await show({ advice: recorded() });
    backend.isSilent = true;
    await openTab('Recommendations');
    expect(
      await screen.findByRole('status', { name: 'Loading recommendations' }),
    ).toBeInTheDocument();
    await expectNoViolations(container);
  });

  it('reports no recommendations only if all checks ran', async () => {
    const { section } = await open();
    expect(
      await within(section).findByText(/^No recommendations\. All checks ran/),
    ).toBeInTheDocument();
    expect(section).not.toHaveTextContent('Skipped checks');
  });

  it('lists skipped checks with their reasons', async () => {
    const why =
      'Not known whether there is a disruption budget: poddisruptionbudgets may not be read (missing verb list).';
    const { container, section } = await open({
      advice: {
        items: [],
        notChecked: [{ reason: 'NoDisruptionBudget', why }],
        asOf: NOW,
      },
    });
    expect(await within(section).findByText(why)).toBeInTheDocument();
    expect(section).toHaveTextContent(
      'No recommendations from the checks that ran.',
    );
    await expectNoViolations(container);
  });

  it('names the tool that manages the objects', async () => {
    const { section } = await open({
      advice: { ...recorded(), source: { tool: 'Argo CD', name: 'shop' } },
    });
    expect(
      await within(section).findByText(
        /Argo CD manages these objects \(shop\)/,
      ),
    ).toBeInTheDocument();
  });

  it('shows a load error, and retries on request', async () => {
    const { backend, container, section } = await open({
      advice: recorded(),
      adviceFailure: { status: 500, name: 'Error', message: 'out of memory' },
    });
    expect(await within(section).findByRole('alert')).toHaveTextContent(
      'The recommendations could not be loaded: out of memory',
    );
    await expectNoViolations(container);
    backend.adviceFailure = undefined;
    await user.click(screen.getByRole('button', { name: 'Try again' }));
    expect(
      await within(section).findByText(/is not on a volume/),
    ).toBeInTheDocument();
    expect(within(section).queryByRole('alert')).not.toBeInTheDocument();
  });

  it('reloads when the app changes, and keeps the last result if that fails', async () => {
    const { backend, section, view } = await open({ advice: recorded() });
    await within(section).findByText(/is not on a volume/);
    await backend.streamOpened();
    backend.adviceFailure = { status: 503, name: 'Error', message: 'down' };
    const changed = {
      ...view,
      revision: 2,
      advice: { high: 0, medium: 3, low: 2 },
    };
    await act(async () =>
      backend.send({ type: 'view', revision: 2, view: changed }),
    );
    expect(await within(section).findByRole('alert')).toHaveTextContent(
      /could not be refreshed: down\. Showing data from/,
    );
    expect(section).toHaveTextContent(/is not on a volume/);
    expect(screen.getByText('Recommendations (5)')).toBeVisible();
  });

  it('shows hostile text as text', async () => {
    const advice = recorded();
    advice.items[0].sentence = '<img src=x onerror=alert(1)> \u202Egnp.exe';
    await open({ advice });
    expect(
      await screen.findByText(/<img src=x onerror=alert\(1\)> ⟨U\+202E⟩gnp/),
    ).toBeInTheDocument();
    expect(document.querySelector('img[src="x"]')).toBeNull();
  });
});
