import { SecretsContextProvider } from '@backstage/plugin-scaffolder-react';
import { Stepper } from '@backstage/plugin-scaffolder-react/alpha';
import { renderInTestApp } from '@backstage/test-utils';
import { screen, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
// eslint-disable-next-line no-restricted-imports -- The test renders the shipped template.
import { readFileSync } from 'fs';
import { parse } from 'yaml';

jest.setTimeout(60_000);

const PATH = `${__dirname}/../../../../../templates/consul-cluster/template.yaml`;

const click = async (text: string) =>
  userEvent.click(await screen.findByText(text, { selector: 'button *' }));

it('leaves TLS and ACLs to the preset, and sends a choice as a boolean', async () => {
  const { spec } = parse(readFileSync(PATH, 'utf8'));
  const steps = spec.parameters.map(schema => ({ ...schema, schema }));
  jest.spyOn(window, 'scrollTo').mockImplementation();
  const onCreate = jest.fn();
  await renderInTestApp(
    <SecretsContextProvider>
      <Stepper
        manifest={{ title: 'Consul', steps }}
        extensions={[]}
        initialState={{
          name: 'shop',
          owner: 'guests',
          allSettings: true,
          place: { cluster: 'one', namespace: 'course' },
          storage: { type: 'claim' },
        }}
        onCreate={onCreate}
      />
    </SecretsContextProvider>,
  );
  const usual = await screen.findByLabelText('Default (on with Recommended)');
  expect(usual).toBeChecked();
  const acls = usual.closest<HTMLElement>('[role=radiogroup]')!;
  await userEvent.click(within(acls).getByLabelText('Off'));
  for (const button of ['Next', 'Next', 'Review']) await click(button);
  const row = async (title: RegExp) =>
    (await screen.findByText(title)).closest('tr');
  expect(await row(/^ACLs$/)).toHaveTextContent(/Off$/);
  expect(await row(/^TLS between/)).toHaveTextContent('on with Recommended');
  await click('Create');
  expect(onCreate.mock.calls[0][0]).toMatchObject({ tls: '', acls: false });
});
