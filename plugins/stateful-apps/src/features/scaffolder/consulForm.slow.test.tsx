import { SecretsContextProvider } from '@backstage/plugin-scaffolder-react';
import { ReviewState, Stepper } from '@backstage/plugin-scaffolder-react/alpha';
import { renderInTestApp } from '@backstage/test-utils';
import { screen, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
// eslint-disable-next-line no-restricted-imports -- The test renders the shipped template.
import { readFileSync } from 'fs';
import { parse } from 'yaml';

jest.setTimeout(60_000);

const read = (name: string) =>
  readFileSync(
    `${__dirname}/../../../../../templates/${name}/template.yaml`,
    'utf8',
  );

const click = async (text: string) =>
  userEvent.click(await screen.findByText(text, { selector: 'button *' }));

it('leaves TLS and ACLs to the preset, and sends a choice as a boolean', async () => {
  const { spec } = parse(read('consul-cluster'));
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

it.each([
  ['consul-cluster', { servers: 3, delivery: 'repository', repository: 'a/b' }],
  ['consul-cluster', { delivery: 'pullRequest', pullRequest: 'a/b' }],
  ['nginx-with-identities', { delivery: 'repository', repository: 'a/b' }],
  [
    'nginx-with-identities',
    {
      html: { source: 'inline', pages: { 0: 'Hello' } },
      delivery: 'pullRequest',
      pullRequest: 'a/b',
      overwritePages: true,
    },
  ],
])('reviews %s with %j by titles', async (template, values) => {
  const text = read(template);
  const { parameters } = parse(text).spec;
  await renderInTestApp(
    <ReviewState
      schemas={parameters.map(mergedSchema => ({ mergedSchema }))}
      formState={{
        name: 'shop',
        owner: 'guests',
        allSettings: true,
        imagePullSecret: 'login',
        place: { cluster: 'one', namespace: 'course' },
        storage: { type: 'claim', size: '1Gi', accessMode: 'ReadWriteOnce' },
        preflight: 'allowed',
        ...values,
      }}
    />,
  );
  const titles = [...text.matchAll(/title: ([^,\n]+)/g)].map(it => it[1]);
  const rows = screen.getAllByRole('row');
  expect(titles).toEqual(
    expect.arrayContaining(rows.map(it => it.firstChild!.textContent)),
  );
  expect(rows.map(it => it.textContent).join()).not.toMatch(
    /inline|pullRequest|claim/,
  );
});
