import { getComponentData } from '@backstage/core-plugin-api';
import {
  SecretsContextProvider,
  useTemplateSecrets,
} from '@backstage/plugin-scaffolder-react';
import { Stepper } from '@backstage/plugin-scaffolder-react/alpha';
import { planRepair } from '@stateful-apps/engine/operations';
import {
  quorumLostInputs,
  restorePlanView,
} from '@stateful-apps/engine/testUtils';
import { act, screen, waitFor } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
// eslint-disable-next-line no-restricted-imports -- The test renders the shipped templates.
import { readFileSync } from 'fs';
import { parse } from 'yaml';
import { consulView } from '../../../__testUtils__/appView';
import { FakeBackend } from '../../../__testUtils__/FakeBackend';
import { FakeBackups } from '../../../__testUtils__/FakeBackups';
import { mockServer } from '../../../__testUtils__/mockServer';
import { NOW } from '../../../__testUtils__/now';
import { renderWithBackend } from '../../../__testUtils__/renderWithBackend';
import {
  StatefulAppBackupPickerFieldExtension,
  StatefulAppPickerFieldExtension,
  StatefulAppPlanReviewFieldExtension,
} from '../../../legacy';

jest.setTimeout(60_000);

// The browser tests use the fields of the new frontend system.
const LEGACY_FIELDS = [
  StatefulAppPickerFieldExtension,
  StatefulAppBackupPickerFieldExtension,
  StatefulAppPlanReviewFieldExtension,
].map(Field => getComponentData(<Field />, 'scaffolder.extensions.field.v1'));

const server = mockServer();
const user = userEvent.setup();
const { ref: app } = consulView(3);
const expiresAt = '2026-11-22T10:12:31Z';
const plan = {
  ...planRepair(quorumLostInputs()),
  id: 'seen',
  asOf: NOW,
  madeAt: NOW,
  expiresAt,
};
const PLAN_URL =
  'http://localhost:3000/stateful-apps/practice/course/consul?repair=quorum';
const LATER = `Not given. The task waits for an approval on the app’s tab. The task notifies nobody, so send an approver this link: ${PLAN_URL}`;
const NONE = 'There is no plan to approve.';
let backend;
let backups;
let secret;
let created;

beforeEach(() => {
  const verdict = {
    state: 'needs-person',
    reason: 'QuorumLost',
    sentence: 'Quorum is lost.',
    evidence: [],
  };
  backend = new FakeBackend([consulView(3, { verdict })]);
  backend.repairPlan = plan;
  backups = new FakeBackups();
  created = jest.fn();
  // jsdom does not scroll.
  window.scrollTo = () => {};
  server.use(...backend.handlers, ...backups.handlers);
});

function Secret() {
  secret = useTemplateSecrets().secrets.statefulAppsConsent;
  return null;
}

function show(
  name,
  extensions = LEGACY_FIELDS,
  initialState = { app },
  edit = text => text,
) {
  const path = `../../../../../../templates/${name}-consul-cluster/template.yaml`;
  const { spec } = parse(edit(readFileSync(`${__dirname}/${path}`, 'utf8')));
  const steps = spec.parameters.map(schema => ({
    title: schema.title,
    schema,
  }));
  renderWithBackend(
    <SecretsContextProvider>
      <Stepper
        manifest={{ title: name, steps }}
        extensions={extensions}
        initialState={initialState}
        onCreate={created}
      />
      <Secret />
    </SecretsContextProvider>,
  );
}

const click = async text =>
  user.click(await screen.findByText(text, { selector: 'button *' }));
const accept = async () =>
  user.click(await screen.findByLabelText('I accept this data loss'));

async function type() {
  await user.type(await screen.findByLabelText(/^Name of the/), 'consul ');
  await user.type(screen.getByLabelText(/^Reason/), 'Lost');
}

async function openPlan(name = 'repair') {
  show(name);
  await screen.findByText(/^Open course/);
  await click('Next');
}

async function replan(change) {
  const why = `Plan ${backend.views[0].revision}.`;
  backend.repairPlan = { ...plan, why, ...change };
  const view = {
    ...backend.views[0],
    revision: backend.views[0].revision + 1,
  };
  backend.views[0] = view;
  await act(async () =>
    backend.send({ type: 'view', view, revision: view.revision }),
  );
  await screen.findByText(why, { exact: false });
}

it('links to the tab for the confirmation of a host', async () => {
  const guard = 'LostServersFenced';
  const hosts = [{ id: 'node-2@1', node: 'node-2' }];
  backend.repairPlan = {
    ...plan,
    refusedBy: guard,
    steps: [],
    guards: [{ guard, outcome: 'fail', sentence: 'Off?', evidence: [], hosts }],
  };
  await openPlan();
  const hint = await screen.findByText(/^A template cannot confirm/);
  expect(hint.querySelector('a').href).toBe(PLAN_URL);
});

it('keeps the consent in the secrets only, starts nothing, and keeps it on Back while the plan is the same', async () => {
  await openPlan();
  await type();
  await click('Review');
  await screen.findAllByText(/^Complete your consent/);
  expect(secret).toBe('');
  await accept();
  await click('Review');
  await click('Create');
  expect(created).toHaveBeenCalledWith({
    app,
    approval: expect.stringMatching(
      /^Your consent expires at .*\d:\d\d.*Until then/,
    ),
  });
  expect(JSON.parse(secret)).toEqual({
    app,
    approval: {
      id: expect.stringMatching(/^[\w-]{36}$/),
      request: { repair: 'quorum' },
      planId: 'seen',
      expiresAt,
      name: 'consul',
      acceptsLoss: true,
      reason: 'Lost',
    },
  });
  expect(backend.approvals).toEqual([]);
  await click('Back');
  expect(await screen.findByLabelText(/^Reason/)).toHaveValue('Lost');
  expect(screen.getByLabelText('I accept this data loss')).toBeChecked();
  await click('Review');
  backend.repairPlan = { ...plan, id: 'other' };
  await click('Back');
  expect(await screen.findByLabelText(/^Reason/)).toHaveValue('');
  expect(secret).toBe('');
});

it('forgets the consent when the plan changes, also if it changes back or has no loss', async () => {
  await openPlan();
  await type();
  await accept();
  expect(secret).toContain('seen');
  const isBlank = () => expect(secret).toBe('');
  for (const change of [
    { id: 'other' },
    {},
    { id: 'lossless', loss: undefined },
  ]) {
    await replan(change);
    await waitFor(isBlank);
  }
  expect(screen.getByLabelText(/^Reason/)).toHaveValue('');
});

it('keeps the name and the reason for a new plan whose loss must be accepted', async () => {
  await openPlan();
  await type();
  await replan({ id: 'refused', refusedBy: 'NoWayBack', loss: undefined });
  expect(screen.queryByLabelText(/^Reason/)).toBeNull();
  expect(secret).toBe('');
  await replan({ id: 'other' });
  await accept();
  expect(secret).toContain('other');
});

it('shows the expiry and where to cancel, and does not repeat the status', async () => {
  await openPlan();
  await screen.findByText(/^plan expires in/);
  expect(screen.getByText(/^Cancel on the task/)).toBeInTheDocument();
  expect(screen.queryByText(/^Open course/)).toBeNull();
  await user.type(screen.getByLabelText(/^Name of the/), 'Consul');
  await screen.findByText(/The name does not match “consul”/);
});

it('gives a label to a template that asks for no sentence', async () => {
  show('repair', LEGACY_FIELDS, { app }, text =>
    text.replace(', sentence: true', ''),
  );
  await screen.findByText(/^Open course/);
  await click('Next');
  await type();
  await accept();
  for (const button of ['Review', 'Create']) await click(button);
  expect(created).toHaveBeenCalledWith({ app, approval: 'given' });
});

it('has no consent to an expired plan', async () => {
  backend.repairPlan = { ...plan, expiresAt: '2026-11-22T09:00:00Z' };
  await openPlan();
  await type();
  await accept();
  await screen.findByText(/The plan has expired/);
  expect(secret).toBe('');
});

it.each([/^Name of the/, /^Reason/, 'I accept this data loss'])(
  'stops at a consent that has only %s',
  async label => {
    await openPlan();
    await user.type(await screen.findByLabelText(label), 'c');
    await click('Review');
    expect(await screen.findAllByText(/^Complete your consent/)).not.toEqual(
      [],
    );
  },
);

it.each([
  [LATER, 'the user enters nothing', /^Name of the/, () => {}],
  [
    NONE,
    'the plan is refused',
    /Refused here/,
    () =>
      (backend.repairPlan = {
        ...plan,
        refusedBy: 'NoWayBack',
        why: 'Refused here.',
      }),
  ],
  [
    NONE,
    'repairs are disabled',
    /Disabled here/,
    () =>
      (backend.repairs = {
        repairs: [],
        off: 'Disabled here.',
        isOffForAll: true,
      }),
  ],
  [
    NONE,
    'an operation runs',
    /already running/,
    () => (backend.views[0].operation = { state: 'running' }),
  ],
  [
    NONE,
    'the app needs a restore',
    /needs a restore/,
    () => (backend.views[0].verdict.reason = 'RecreatedEmpty'),
  ],
])('submits the approval "%s" if %s', async (approval, _, text, arrange) => {
  arrange();
  await openPlan();
  await screen.findAllByText(text);
  await click('Review');
  await click('Create');
  expect(created).toHaveBeenCalledWith({ app, approval });
  expect(secret).toBe('');
});

it('has no consent during the wait, and keeps what was typed', async () => {
  const wait = { ...plan, until: expiresAt, sentence: 'Fencing.' };
  backend.repairPlan = {
    ...plan,
    id: 'waiting',
    refusedBy: 'LostServersFenced',
    loss: undefined,
    wait,
  };
  await openPlan();
  await type();
  expect(secret).toBe('');
  await replan({});
  expect(secret).toBe('');
  await accept();
  expect(secret).toContain('seen');
});

it('lets a user who may not approve start a task that waits', async () => {
  backend.repairs = { repairs: [], off: 'You may not.' };
  await openPlan();
  await screen.findByText(/You may not/);
  expect(screen.queryByLabelText(/^Reason/)).toBeNull();
  expect(
    screen.getByText('the plan on the app’s tab').closest('a'),
  ).toHaveAttribute('href', PLAN_URL);
  await click('Review');
  expect(await screen.findByText(/^Not given/)).toBeInTheDocument();
});

it.each([
  ['repair', 'RecreatedEmpty', 'Go to the restore'],
  ['restore', 'QuorumLost', 'Go to the repair'],
])(
  'leads from the %s of an app with %s to the other recovery',
  async (name, reason, link) => {
    backend.views[0].verdict.reason = reason;
    show(name);
    expect(await screen.findByText(link)).toHaveAttribute(
      'href',
      '/stateful-apps/practice/course/consul',
    );
  },
);

it('preselects the backup from before the loss, and compares it above the consent', async () => {
  backups.view.recovery = { backupId: 'old', message: 'An hour is lost.' };
  backend.views[0].verdict.reason = 'RecreatedEmpty';
  backend.repairPlan = restorePlanView();
  show('restore');
  await screen.findByText('An hour is lost.');
  await user.type(screen.getByLabelText(/^Key prefix/), ' /app/');
  await click('Next');
  await type();
  await accept();
  expect(document.body).toHaveTextContent(/app\/a,b.*I accept this data loss/);
  expect(JSON.parse(secret).approval.request).toEqual({
    repair: 'restore',
    backup: 'old',
    prefix: 'app/',
  });
});

it('consents to the chosen backup instead of the preselected one', async () => {
  backend.repairPlan = restorePlanView();
  show('restore', LEGACY_FIELDS, { app, backup: 'old' });
  await screen.findByText(/^Open course/);
  await click('Next');
  await type();
  await accept();
  expect(JSON.parse(secret).approval.request.backup).toBe('old');
  await click('Review');
  await screen.findByText(/The backup is from .*\d:\d\d/);
});

it('marks a backup from after the loss, and does not preselect it', async () => {
  backups.view.items[0].afterLossAt = NOW;
  show('restore');
  await screen.findByText(/^The newest backup lacks/);
  await click('Next');
  await screen.findAllByText('Choose a backup.');
  await user.click(screen.getByRole('button', { name: /^Backup/ }));
  expect(
    screen
      .getAllByRole('option')
      .map(it => /after the data was lost/.test(it.textContent)),
  ).toEqual([true, false]);
});

it.each(['repair', 'restore'])(
  'submits the %s form without the fields',
  async name => {
    show(name, []);
    for (const button of ['Next', 'Review', 'Create']) await click(button);
    expect(created).toHaveBeenCalledWith({
      app,
      approval: expect.stringMatching(/^Not given/),
    });
    expect(secret).toBeUndefined();
  },
);
