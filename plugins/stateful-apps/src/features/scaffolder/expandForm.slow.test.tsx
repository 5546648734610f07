import { getComponentData } from '@backstage/core-plugin-api';
import { Stepper } from '@backstage/plugin-scaffolder-react/alpha';
import { planRepair } from '@stateful-apps/engine/operations';
import { loadFixture } from '@stateful-apps/engine/testUtils';
import { screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
// eslint-disable-next-line no-restricted-imports -- The test renders the shipped template.
import { readFileSync } from 'fs';
import { parse } from 'yaml';
import { consulView } from '../../__testUtils__/appView';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { StatefulAppPickerFieldExtension } from '../../legacy';

jest.setTimeout(60_000);

const server = mockServer();
const TEMPLATE = `${__dirname}/../../../../../templates/expand-volumes/template.yaml`;

async function submit(size: string) {
  const view = consulView(3);
  const backend = new FakeBackend([view]);
  backend.repairPlan = planRepair(loadFixture('web-two-identities'), {
    repair: 'expand-volumes',
    size,
  });
  server.use(...backend.handlers);
  // jsdom does not scroll.
  window.scrollTo = () => {};
  const [schema] = parse(readFileSync(TEMPLATE, 'utf8')).spec.parameters;
  renderWithBackend(
    <Stepper
      manifest={{ title: 'Expand', steps: [{ title: schema.title, schema }] }}
      extensions={[
        getComponentData(
          <StatefulAppPickerFieldExtension />,
          'scaffolder.extensions.field.v1',
        ),
      ]}
      initialState={{ app: view.ref, size }}
      onCreate={() => {}}
    />,
  );
  await screen.findByText(/^Open course/);
  await userEvent.click(screen.getByText('Review', { selector: 'button *' }));
}

it.each([
  ['50Mi', /^New size: Every PVC already has at least/],
  ['1 GB', /^New size: .*Did you mean "1Gi"\?/],
  ['500m', /^New size: .*Did you mean "500Mi"\?/],
])('the form that expands volumes refuses %s', async (size, message) => {
  await submit(size);
  expect(await screen.findAllByText(message)).not.toEqual([]);
  expect(screen.queryByText('Create', { selector: 'button *' })).toBeNull();
});

it('the form that expands volumes accepts a larger size', async () => {
  await submit('20 GiB');
  expect(
    await screen.findByText('Create', { selector: 'button *' }),
  ).toBeVisible();
});
