import { loadFixture, quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { readFileSync } from 'fs';
import { resolve } from 'path';
import { parse } from 'yaml';
import { backendError } from '../__testUtils__/backendError';
import { createHealthyHarness } from '../__testUtils__/createHealthyHarness';
import { fixtureView } from '../__testUtils__/fixtureView';
import { renderTemplateValues } from '../__testUtils__/renderTemplateValues';

const app = { cluster: 'practice', namespace: 'course', name: 'consul' };
const LINK =
  '[Open course/consul on practice](<https://backstage.example.com/stateful-apps/practice/course/consul>)';
const healthy = fixtureView('consul-healthy');
const withStatus = (state, reason, more = {}) => ({
  ...healthy,
  verdict: {
    state,
    reason,
    sentence: 'See [a](b).',
    next: { sentence: 'Run `a_b`.' },
    evidence: [],
  },
  ...more,
});

let rig;
let repairs;

beforeEach(() => {
  rig = createHealthyHarness('consul');
  rig.onSleep = undefined;
  ({ repairs } = rig.apps);
});

/** Runs a shipped template, and returns the first text of its output. */
async function run(name, consent, more = {}) {
  const path = `../../../../templates/${name}-consul-cluster/template.yaml`;
  const { spec } = parse(readFileSync(resolve(__dirname, path), 'utf8'));
  const values = {
    parameters: { app, backup: 'chosen', approval: 'given' },
    steps: {},
  };
  const at = key => key.split('.').reduce((it, part) => it[part], values);
  const secrets = {
    statefulAppsConsent:
      typeof consent === 'object' ? JSON.stringify(consent) : consent,
  };
  for (const { id, action, input } of spec.steps) {
    await rig.run(action, renderTemplateValues(input, at), {
      secrets,
      step: { id },
      ...more,
    });
    values.steps[id] = { output: { ...rig.outputs } };
  }
  return renderTemplateValues(spec.output.text, at)[0].content;
}

describe.each([
  ['repair', { repair: 'quorum' }],
  ['restore', { repair: 'restore', backup: 'chosen' }],
])('the %s template', (name, request) => {
  const approval = {
    id: '0b9f3c1e-52a7-4d60-8e14-7c2d9a6b5f30',
    request,
    planId: 'read',
    expiresAt: '2026-11-22T10:12:31Z',
    name: 'consul',
    acceptsLoss: true,
    reason: 'typed-in-the-form',
  };
  const consent = { app, approval };
  const changed = change => ({ app, approval: { ...approval, ...change } });

  beforeEach(() => {
    repairs.inputs = [quorumLostInputs()];
  });

  it('sends the consent unchanged as its user, and opens with the result, the loss and a link', async () => {
    const result = await run(name, consent);
    expect(repairs.approvals).toEqual([approval]);
    expect(
      rig.apps.calls.find(it => it.name === 'approveRepair').user,
    ).toMatchObject({ userEntityRef: 'user:default/anna' });
    expect(result).toMatch(/^All steps are done\..*lost/s);
    expect(result).toContain(LINK);
    expect(result).toContain('?repair=run-1>');
    expect(result.trim()).toMatch(
      /Status: Healthy\. Can tolerate 1 more server failure\.$/,
    );
    expect(rig.log).not.toContain('approve the plan');
  });

  it.each([
    ['nothing but the parameter', undefined],
    ['a blank', ''],
    ['another cluster', { approval, app: { ...app, cluster: 'prod' } }],
    ['another namespace', { approval, app: { ...app, namespace: 'shop' } }],
    ['another name', { approval, app: { ...app, name: 'other' } }],
    [
      'another backup',
      changed({ request: { repair: 'restore', backup: 'other' } }),
    ],
    ['another prefix', changed({ request: { ...request, prefix: 'a/' } })],
    [
      'no safety backup',
      changed({ request: { ...request, safetyBackup: 'skip' } }),
    ],
    ['no ID', changed({ id: undefined })],
    ['an unknown field', changed({ 'typed-in-the-form': true })],
    ['a string for a boolean', changed({ acceptsLoss: 'true' })],
    ['broken JSON', '{typed-in-the-form'],
    ['null', 'null'],
  ])('starts nothing with %s, and waits for the tab', async (_, given) => {
    await expect(run(name, given)).rejects.toThrow('not approved in time');
    expect(repairs.runs).toEqual([]);
    expect(rig.warnings.join()).toMatch(/approve the plan: https:/);
    expect(rig.log).not.toContain('typed-in');
  });

  it.each([
    [409, 'The plan has expired.'],
    [409, 'Permission denied: the repair ServiceAccount cannot delete pods.'],
    [400, 'Type the name.'],
  ])(
    'fails at once if the consent is refused with %i: %s',
    async (status, why) => {
      jest
        .spyOn(rig.apps, 'approveRepair')
        .mockRejectedValue(await backendError(status, why));
      const { message } = await run(name, consent).catch(error => error);
      expect(message).toContain(`${why} Select Start over`);
      expect(message).toMatch(
        /has not started.*\[Review the plan\]\(<https:\S+repair=/s,
      );
      expect(rig.now).toBe(0);
    },
  );

  it('follows the run of an approver who was faster than its consent', async () => {
    jest.spyOn(rig.apps, 'approveRepair').mockImplementation(async () => {
      repairs.approve({ ...approval, reason: 'On the tab' });
      throw await backendError(409, 'It is already being repaired.');
    });
    expect(await run(name, consent)).toMatch(/^All steps are done/);
  });

  it('keeps a refusal although the next listing fails once', async () => {
    jest.spyOn(rig.apps, 'approveRepair').mockImplementation(async () => {
      const down = await backendError(503, 'Restarting.');
      jest.spyOn(rig.apps, 'getRepairs').mockRejectedValueOnce(down);
      throw await backendError(409, 'The plan has expired.');
    });
    await expect(run(name, consent)).rejects.toThrow('Select Start over');
  });

  if (name === 'repair')
    it('succeeds if its consent is refused because the quorum is back', async () => {
      repairs.inputs = [loadFixture('consul-healthy')];
      jest
        .spyOn(rig.apps, 'approveRepair')
        .mockRejectedValue(await backendError(409, 'The plan has changed.'));
      expect(await run(name, consent)).toMatch(/^No quorum repair ran/);
    });

  it.each([403, 503])(
    'waits after a %i for its consent, and repeats that at the timeout',
    async status => {
      jest
        .spyOn(rig.apps, 'approveRepair')
        .mockRejectedValue(await backendError(status, 'Not you.'));
      await expect(run(name, consent)).rejects.toThrow(
        /not approved in time.*Not you\./,
      );
    },
  );

  it('keeps the result if the task is cancelled during the check', async () => {
    const abort = new AbortController();
    rig.apps.views = [withStatus('healing', 'NoLeader', { quorum: undefined })];
    rig.onSleep = () => repairs.runs[0].state === 'done' && abort.abort();
    await expect(run(name, consent, { signal: abort.signal })).rejects.toThrow(
      /^The task was cancelled.*All steps are done.*repair=run-1/s,
    );
  });

  it('ends with the state and the failure tolerance while pods settle', async () => {
    rig.apps.views = [withStatus('healing', 'Starting')];
    expect((await run(name, consent)).trim()).toMatch(
      /\)\s+(\{%.*%\})?Status: Healing\. Can tolerate 1 more server failure\.$/,
    );
  });

  it('waits for another approver if its user lacks the permission', async () => {
    const approve = jest
      .spyOn(rig.apps, 'approveRepair')
      .mockRejectedValue(await backendError(403, 'You may not.'));
    rig.onSleep = () =>
      repairs.runs.length ||
      repairs.approve({ ...approval, reason: 'On the tab' });
    await run(name, consent);
    expect(approve).toHaveBeenCalledTimes(1);
    expect(repairs.runs).toMatchObject([{ reason: 'On the tab' }]);
    expect(rig.log).toContain('not accepted: You may not.');
  });

  it('sends the same consent again while the backend restarts', async () => {
    jest
      .spyOn(rig.apps, 'approveRepair')
      .mockRejectedValueOnce(await backendError(503, 'Starting.'));
    await run(name, consent);
    expect(repairs.approvals).toEqual([approval]);
  });

  it('sends nothing in a dry run', async () => {
    await run(name, consent, { isDryRun: true });
    expect(repairs.runs).toEqual([]);
  });

  it('does not take the old run of a used consent for its own', async () => {
    await run(name, consent);
    rig.checkpoints.clear();
    jest.spyOn(rig.apps, 'approveRepair').mockResolvedValue(repairs.runs[0]);
    await expect(run(name, consent)).rejects.toThrow('not approved in time');
  });

  it('states the loss of a run that stopped, and a retry waits', async () => {
    repairs.end = { state: 'needs-person', why: 'A node left.' };
    await expect(run(name, consent)).rejects.toThrow(
      /A node left\..*lost.*\[Open/s,
    );
    await expect(run(name, consent)).rejects.toThrow(
      /not approved in time.*A node left\..*lost/s,
    );
    expect(repairs.runs).toHaveLength(1);
  });

  it.each([
    ['Action required', withStatus('needs-person', 'RecreatedEmpty'), 60],
    [
      'a server that cannot start',
      withStatus('needs-person', 'NoNodeFits', {
        quorum: { ...healthy.quorum, voters: 2 },
      }),
      60,
    ],
    ['an unknown state', withStatus('unknown', 'Unreachable'), 330],
    [
      'no leader',
      withStatus('healing', 'NoLeader', { quorum: undefined }),
      630,
    ],
  ])(
    'fails for %s with the whole result, and a retry follows the same run',
    async (_, view, seconds) => {
      rig.apps.views = [view];
      const { message } = await run(name, consent).catch(error => error);
      for (const part of [
        'See \\[a\\](b).',
        'Run `a_b`.',
        'All steps are done.',
        LINK,
      ])
        expect(message.split(part)).toHaveLength(2);
      expect(rig.now).toBeLessThan(seconds * 1_000);
      rig.apps.views = [healthy];
      repairs.inputs = [loadFixture('consul-healthy')];
      expect(await run(name, undefined)).toMatch(
        /^This attempt changed nothing.*All steps are done/s,
      );
      expect(repairs.runs).toHaveLength(1);
    },
  );

  it('outlasts a status that lags behind the run', async () => {
    rig.apps.views = [
      ...Array(8).fill(withStatus('needs-person', 'RecreatedEmpty')),
      healthy,
    ];
    expect(await run(name, consent)).toContain('Status: Healthy.');
  });
});

describe('the repair template without a consent', () => {
  it('warns with the link before it waits for a precheck', async () => {
    rig.apps.views = [fixtureView('consul-quorum-lost-survivor-has-data')];
    repairs.inputs = [loadFixture('consul-quorum-lost-survivor-has-data')];
    await expect(run('repair')).rejects.toThrow('a precheck blocks');
    expect(rig.warnings[0]).toMatch(/^[^\n]*https:\S+repair=quorum/);
  });

  it('gives a healthy cluster no advice and no warning', async () => {
    rig.apps.members = undefined;
    expect(await run('repair')).toMatch(/^No quorum repair ran/);
    expect(rig.log).not.toContain('force-leave');
    expect(rig.warnings).toEqual([]);
  });

  it('keeps the loss of its stopped run if a retry finds the quorum repaired by hand', async () => {
    repairs.inputs = [quorumLostInputs()];
    repairs.end = { state: 'needs-person', why: 'A node left.' };
    rig.onSleep = () =>
      repairs.runs.length ||
      repairs.approve({
        planId: 'read',
        request: { repair: 'quorum' },
        reason: 'Lost',
      });
    await expect(run('repair')).rejects.toThrow('A node left.');
    repairs.inputs = [loadFixture('consul-healthy')];
    expect(await run('repair')).toMatch(/A node left\..*are lost/s);
  });

  it('fails after the loss of all data', async () => {
    rig.apps.views = [withStatus('needs-person', 'RecreatedEmpty')];
    await expect(run('repair')).rejects.toThrow(/^Action required/);
  });

  it('fails for a StatefulSet that was recreated empty, and only mentions dropped keys', async () => {
    const { status } = rig.apps.backups.view;
    status.missingData = { reason: 'Recreated', message: 'It is empty.' };
    await expect(run('repair')).rejects.toThrow(
      'It is empty. Restore a backup',
    );
    status.missingData = { reason: 'KeysDropped', message: 'Keys fell.' };
    expect(await run('repair')).toContain('Keys fell.');
  });
});
