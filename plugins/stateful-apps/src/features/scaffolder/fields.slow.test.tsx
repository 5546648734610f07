import {
  ClusterChoice,
  CreateAppRequest,
  PreflightReport,
} from '@stateful-apps/backstage-plugin-common';
import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { delay, http, HttpResponse } from 'msw';
import { useState } from 'react';
import { consulView } from '../../__testUtils__/appView';
import { expectNoViolations } from '../../__testUtils__/expectNoViolations';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { FieldHarness } from '../../__testUtils__/FieldHarness';
import { mockServer } from '../../__testUtils__/mockServer';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { ClusterNamespacePicker } from './ClusterNamespacePicker';
import { IdentityPagesPicker } from './IdentityPagesPicker';
import { PreflightReview } from './PreflightReview';
import { StatefulAppPicker } from './StatefulAppPicker';
import { StorageClassPicker } from './StorageClassPicker';

const BASE = 'http://localhost:7007/api/stateful-apps';

const east: ClusterChoice = {
  name: 'east',
  title: 'East',
  schedulableNodes: 3,
  namespaces: [
    { name: 'course', exists: true },
    { name: 'lab', exists: false },
  ],
  storageClasses: [
    {
      name: 'slow',
      isDefault: false,
      provisioner: 'example.org/slow',
      bindingMode: 'Immediate',
      reclaimPolicy: 'Retain',
    },
    {
      name: 'standard',
      isDefault: true,
      provisioner: 'example.org/fast',
      bindingMode: 'WaitForFirstConsumer',
      reclaimPolicy: 'Delete',
    },
  ],
};
const bare: ClusterChoice = {
  name: 'bare',
  namespaces: [{ name: 'course', exists: true }],
  storageClasses: [],
};

describe('the scaffolder fields', () => {
  const server = mockServer();

  function offer(clusters: ClusterChoice[], message?: string) {
    server.use(
      http.get(`${BASE}/create/options`, () =>
        HttpResponse.json({ clusters, message }),
      ),
    );
  }

  function refuse(path: string, statusCode: number, message: string) {
    const error = { name: 'Error', message };
    server.use(
      http.all(`${BASE}${path}`, () =>
        HttpResponse.json(
          { error, response: { statusCode } },
          { status: statusCode },
        ),
      ),
    );
  }

  const data = () => JSON.parse(screen.getByTestId('data').textContent!);

  describe('ClusterNamespacePicker', () => {
    const show = () =>
      renderWithBackend(
        <FieldHarness name="place" field={ClusterNamespacePicker} />,
      );

    it('asks for a cluster and for one of its namespaces, and says what they mean', async () => {
      offer([east, bare]);
      const { container } = await show();
      await userEvent.click(
        await screen.findByRole('button', { name: /^Cluster/ }),
      );
      await userEvent.click(
        screen.getByRole('option', { name: 'East (east)' }),
      );
      expect(
        screen.getByText('The cluster has 3 schedulable nodes.'),
      ).toBeInTheDocument();
      await userEvent.click(screen.getByRole('button', { name: /^Namespace/ }));
      await userEvent.click(
        screen.getByRole('option', { name: 'lab (will be created)' }),
      );
      expect(
        screen.getByText(
          'The namespace does not exist yet; it will be created.',
        ),
      ).toBeInTheDocument();
      expect(data().place).toEqual({ cluster: 'east', namespace: 'lab' });
      await expectNoViolations(container);
    });

    it('preselects the only choice', async () => {
      offer([bare]);
      await show();
      await screen.findByRole('button', { name: /^Namespace/ });
      await waitFor(() =>
        expect(data().place).toEqual({ cluster: 'bare', namespace: 'course' }),
      );
    });

    it('says that it is loading', async () => {
      server.use(
        http.get(`${BASE}/create/options`, async () => {
          await delay('infinite');
          return HttpResponse.json({});
        }),
      );
      await show();
      expect(
        await screen.findByRole('status', {
          name: 'Loading clusters and namespaces',
        }),
      ).toBeInTheDocument();
    });

    it('says why there is nothing to choose', async () => {
      offer([], 'Creating apps is off. Set statefulApps.create.enabled.');
      await show();
      expect(await screen.findByRole('alert')).toHaveTextContent(
        'Creating apps is off. Set statefulApps.create.enabled.',
      );
    });

    it('names the permission that is missing, and asks again', async () => {
      refuse('/create/options', 403, 'No.');
      await show();
      expect(await screen.findByRole('alert')).toHaveTextContent(
        'stateful-apps.app.create',
      );
      offer([bare]);
      await userEvent.click(screen.getByRole('button', { name: 'Try again' }));
      expect(
        await screen.findByRole('button', { name: /^Cluster/ }),
      ).toBeInTheDocument();
    });
  });

  describe('StatefulAppPicker', () => {
    const show = () =>
      renderWithBackend(
        <FieldHarness
          name="app"
          field={StatefulAppPicker}
          options={{ kind: 'consul' }}
        />,
      );

    it('offers the apps of a kind, and shows the status of the chosen app', async () => {
      const backend = new FakeBackend([consulView(3)]);
      server.use(...backend.handlers);
      const { container } = await show();
      await userEvent.click(
        await screen.findByRole('button', { name: /^App/ }),
      );
      await userEvent.click(
        await screen.findByRole('option', {
          name: 'course/consul on practice: Healthy',
        }),
      );
      expect(await screen.findByRole('status')).toHaveTextContent(/^Healthy/);
      expect(screen.getByRole('link')).toHaveAttribute(
        'href',
        '/stateful-apps/practice/course/consul',
      );
      const { ref } = consulView(3);
      expect(data().app).toEqual(ref);
      expect(backend.listsAsked[0].get('kind')).toBe('consul');
      await expectNoViolations(container);
    });

    it('says why there is nothing to choose', async () => {
      refuse('/apps', 403, 'You may not.');
      await show();
      expect(
        await screen.findByText('The apps could not be listed: You may not.'),
      ).toBeInTheDocument();
    });
  });

  describe('StorageClassPicker', () => {
    const show = (cluster: string | undefined, storage?: object) =>
      renderWithBackend(
        <FieldHarness
          name="storage"
          field={StorageClassPicker}
          data={{ place: { cluster }, storage }}
        />,
      );

    it('explains the chosen StorageClass, with the default first', async () => {
      offer([east]);
      const { container } = await show('east');
      const choices = await screen.findAllByRole('radio');
      expect(choices).toHaveLength(4);
      // An effect selects the default after the first render.
      await waitFor(() => expect(choices[0]).toBeChecked());
      expect(data().storage).toEqual({
        type: 'claim',
        storageClass: 'standard',
        size: '1Gi',
        accessMode: 'ReadWriteOnce',
      });
      const slow = screen.getByRole('radio', {
        name: /StorageClass slow$/,
      });
      await userEvent.click(slow);
      expect(slow).toHaveAccessibleName(/provisioned first.*keeps the data/);
      expect(data().storage.storageClass).toBe('slow');
      const size = screen.getByLabelText('Size of each volume');
      await userEvent.clear(size);
      await userEvent.type(size, '10');
      expect(
        screen.getByText(/Did you mean "10Mi" or "10Gi"/),
      ).toBeInTheDocument();
      await userEvent.click(screen.getByRole('radio', { name: /^No volume/ }));
      expect(data().storage).toEqual({ type: 'none' });
      await expectNoViolations(container);
    });

    it('warns that data is lost with the pod if there is no StorageClass', async () => {
      offer([bare]);
      await show('bare');
      expect(
        await screen.findByText(/no StorageClass, so data is lost/),
      ).toBeInTheDocument();
      await waitFor(() => expect(data().storage).toEqual({ type: 'emptyDir' }));
    });

    it('reports a StorageClass that the cluster does not have', async () => {
      offer([bare]);
      await show('bare', { type: 'claim', storageClass: 'gone', size: '1Gi' });
      expect(await screen.findByRole('alert')).toHaveTextContent(
        'The StorageClass gone does not exist in bare.',
      );
      expect(data().storage.storageClass).toBe('gone');
    });

    it('reuses the choices of the cluster field, but not those of a closed form', async () => {
      let requests = 0;
      server.use(
        http.get(`${BASE}/create/options`, () => {
          requests++;
          return HttpResponse.json({ clusters: [east] });
        }),
      );
      function Form() {
        const [clicks, setClicks] = useState(0);
        return (
          <>
            <button onClick={() => setClicks(clicks + 1)}>Next</button>
            {clicks < 2 && (
              <FieldHarness name="place" field={ClusterNamespacePicker} />
            )}
            {clicks % 2 === 1 && (
              <FieldHarness
                name="storage"
                field={StorageClassPicker}
                data={{ place: { cluster: 'east' } }}
              />
            )}
          </>
        );
      }
      await renderWithBackend(<Form />);
      const next = () => userEvent.click(screen.getByText('Next'));
      await screen.findByRole('button', { name: /^Namespace/ });
      await next();
      expect(screen.getAllByRole('radio')[0]).toBeChecked();
      expect(requests).toBe(1);

      await next();
      await next();
      await screen.findAllByRole('radio');
      expect(requests).toBe(2);
    });

    it('needs the cluster first', async () => {
      await show(undefined);
      expect(screen.getByText(/Choose the cluster first/)).toBeInTheDocument();
    });
  });

  describe('IdentityPagesPicker', () => {
    it('asks for a page per replica, or for a repository', async () => {
      await renderWithBackend(
        <FieldHarness
          name="html"
          field={IdentityPagesPicker}
          data={{ replicas: 2 }}
        />,
      );
      expect(screen.getByLabelText(/^Generated/)).toBeChecked();
      expect(data().html).toBeUndefined();
      await userEvent.click(screen.getByLabelText(/^Inline HTML/));
      expect(screen.getAllByRole('textbox')).toHaveLength(2);
      await userEvent.type(
        screen.getByLabelText('Page of replica 1'),
        '<p>B</p>',
      );
      const written = { source: 'inline', pages: { '1': '<p>B</p>' } };
      expect(data().html).toEqual(written);
      await userEvent.click(screen.getByLabelText(/^From a Git/));
      await userEvent.type(
        screen.getByLabelText(/^Repository/),
        ' https://a:b@c.d/e',
      );
      expect(screen.getByText(/contains a user or password/)).toBeVisible();
      expect(Object.keys(data().html)).toEqual(['source', 'repository']);
      // The input survives a switch, because an arrow key can cause one by
      // accident.
      await userEvent.click(screen.getByLabelText(/^Inline HTML/));
      expect(data().html).toEqual(written);
    });
  });

  describe('PreflightReview', () => {
    const options = {
      action: 'stateful-apps:consul:create' as const,
      labels: { servers: 'Servers' },
      input: {
        cluster: '{place.cluster}',
        namespace: '{place.namespace}',
        name: '{name}',
        entityRef: 'component:default/{name}',
        servers: '{servers}',
        antiAffinity: { type: '{antiAffinity}' },
      },
    };
    const place = { cluster: 'east', namespace: 'course' };
    const show = (form: object) =>
      renderWithBackend(
        <FieldHarness
          name="preflight"
          field={PreflightReview}
          options={options}
          data={{ place, name: ' registry ', ...form }}
        />,
      );

    function answer(report: PreflightReport): CreateAppRequest[] {
      const asked: CreateAppRequest[] = [];
      server.use(
        http.post(`${BASE}/create/preflight`, async ({ request }) => {
          asked.push((await request.json()) as CreateAppRequest);
          return HttpResponse.json(report);
        }),
      );
      return asked;
    }

    it("links a finding's page of the manual to the panel", async () => {
      const next =
        'See dist-packages/docs/support.md#the-default-consul-image.';
      answer({
        allowed: true,
        findings: [
          { check: 'image', level: 'warning', sentence: 'Old.', next },
        ],
      });
      await show({});
      expect(await screen.findByText(/support\.md/)).toHaveAttribute(
        'href',
        '/?manual=support#the-default-consul-image',
      );
    });

    it('checks the same input as the action, and shows every finding', async () => {
      const asked = answer({
        allowed: true,
        findings: [
          { check: 'cluster', level: 'pass', sentence: 'It answers.' },
          {
            check: 'storage',
            level: 'warning',
            sentence: 'Data die with the pod.',
            next: 'Ask for claims.',
          },
        ],
      });
      const { container } = await show({ servers: 5 });
      expect(
        await screen.findByText('Ready to create, with warnings'),
      ).toBeInTheDocument();
      const findings = within(
        screen.getByRole('list', { name: 'Findings' }),
      ).getAllByRole('listitem');
      expect(findings.map(it => it.textContent)).toEqual([
        'warningData die with the pod.Ask for claims.',
      ]);
      expect(screen.queryByText('It answers.')).toBeNull();
      await userEvent.click(screen.getByText('Show 1 passed check'));
      expect(screen.getByText('It answers.')).toBeVisible();
      expect(asked).toEqual([
        expect.objectContaining({
          ref: { ...place, name: 'registry' },
          entityRef: 'component:default/registry',
          options: expect.objectContaining({ kind: 'consul', servers: 5 }),
        }),
      ]);
      await waitFor(() => expect(data().preflight).toBe('allowed'));
      await expectNoViolations(container);
    });

    it('blocks the form after a refusal, until the checks pass', async () => {
      answer({
        allowed: false,
        findings: [
          { check: 'names', level: 'refusal', sentence: 'The name is taken.' },
        ],
      });
      await show({});
      expect(await screen.findByRole('alert')).toHaveTextContent(
        'The name is taken.',
      );
      await waitFor(() => expect(data().preflight).toBe('refused'));
      answer({ allowed: true, findings: [] });
      await userEvent.click(
        screen.getByRole('button', { name: 'Check again' }),
      );
      expect(await screen.findByText('Ready to create')).toBeInTheDocument();
      await waitFor(() => expect(data().preflight).toBe('allowed'));
    });

    it('names invalid fields without calling the backend', async () => {
      const asked = answer({ allowed: true, findings: [] });
      await show({ servers: 4, name: 'my_app' });
      const alert = await screen.findByRole('alert');
      expect(alert).toHaveTextContent('Servers: Must be odd');
      expect(alert).toHaveTextContent('name: "my_app" is not a valid app name');
      expect(asked).toEqual([]);
      await waitFor(() => expect(data().preflight).toBe('refused'));
    });

    it('lets the form continue if the checks could not run, and says so', async () => {
      refuse('/create/preflight', 503, 'The gateway is away.');
      await show({});
      const alert = await screen.findByRole('alert');
      expect(alert).toHaveTextContent('The preflight checks could not run');
      expect(alert).toHaveTextContent('The gateway is away.');
      await waitFor(() => expect(data().preflight).toBe('unknown'));
    });
  });
});
