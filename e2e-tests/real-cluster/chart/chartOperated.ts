import {
  AdviceView,
  BackupRun,
  RepairRequest,
  SetupView,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { appPath } from '../backend/appPath';
import { CLUSTER } from '../backend/settings';
import { Backend } from '../backend/startBackend';
import { playStories, Stories } from '../change/appsChanged';
import { ChangedApp } from '../change/ChangedApp';
import { offeredRestore } from '../change/restores';
import { post, untilHealthy } from '../create/directCreation';
import { blockedBy, recoverable } from '../policies/recoveryChecks';
import { Run } from '../Run';
import { eventually } from '../settle';
import { agentConnected } from './agentConnected';
import { ChartRelease } from './ChartRelease';

const VALUE = 'global.acls.bootstrapToken';

type Story = (
  app: ChangedApp,
  release: ChartRelease,
  backend: Backend,
) => Promise<void>;

/** Returns the request that restores the backup. */
async function backUp(app: ChangedApp): Promise<RepairRequest> {
  await untilHealthy(app.run, app.ref);
  const run = await app.post<BackupRun>('backups?wait=true', {});
  assert(run.backupId, JSON.stringify(run));
  return { repair: 'restore', backup: run.backupId };
}

/** Runs an operation, and does what its result says. */
async function operate(
  app: ChangedApp,
  release: ChartRelease,
  request: RepairRequest,
): Promise<string> {
  const { id } = await eventually(300_000, () => app.approve(request), 5_000);
  const { state, why, steps } = await app.ended(id);
  assert(
    state === 'done' && steps.every(it => it.outcome !== 'unfinished'),
    why,
  );
  return release.follow(why);
}

/** The next step of the status, once it names the chart value. */
function statusStep({ run, ref }: ChangedApp, state: string): Promise<string> {
  return eventually(
    240_000,
    async () => {
      const { verdict } = await run.api.app(ref);
      const { sentence = '' } = verdict.next ?? {};
      assert(
        verdict.state === state && sentence.includes(VALUE),
        JSON.stringify(verdict),
      );
      return sentence;
    },
    3_000,
  );
}

const oneLost: Story = (app, release) =>
  app.step(
    'one server is lost, and a recommendation names the Job',
    async () => {
      const find = async () => {
        const advice = await app.run.api.get(`${appPath(app.ref)}/advice`);
        return (advice as AdviceView).items.find(
          it => it.reason === 'AgentTokenLost',
        );
      };
      await untilHealthy(app.run, app.ref);
      assert.equal(await find(), undefined);
      await release.lose(1);
      const { remedy, commands = [] } = await eventually(
        240_000,
        async () =>
          (await find()) ?? assert.fail('There is no recommendation.'),
        3_000,
      );
      await release.follow(remedy);
      await app.run.kubectl.script(commands.join('\n'));
      await eventually(30_000, async () =>
        assert.equal(await find(), undefined),
      );
      return remedy;
    },
  );

const twoLost: Story = (app, release) =>
  app.step('two servers are lost, and the quorum is repaired', async () => {
    await untilHealthy(app.run, app.ref);
    await release.lose(1, 2);
    return operate(app, release, { repair: 'quorum' });
  });

const allLost: Story = async (app, release) => {
  await app.step('the recovery check passes', async () => {
    await backUp(app);
    return recoverable(app.run, app.ref, ['majority-lost', 'all-lost']);
  });
  await app.step('all servers are lost, and restored', async () => {
    await release.lose(0, 1, 2);
    return operate(app, release, await offeredRestore(app));
  });
};

const reinstalled: Story = (app, release) =>
  app.step('a reinstall with a new CA is restored', async () => {
    const restore = await backUp(app);
    await release.uninstall();
    await release.install(true);
    return operate(app, release, restore);
  });

const adopted: Story = async (app, release, backend) => {
  const setupRow = async () => {
    const { clusters } = await post<SetupView>(app.run, 'setup/check', {});
    return clusters
      .find(it => it.name === CLUSTER)
      ?.checks.find(it => it.id === `tokens/${app.ref.namespace}/app`);
  };
  await app.step('the status and the setup check name the value', async () => {
    const step = await statusStep(app, 'unknown');
    await eventually(
      120_000,
      async () => assert.match(`${(await setupRow())?.fix}`, RegExp(VALUE)),
      10_000,
    );
    await release.follow(step);
    await eventually(
      120_000,
      async () => assert.equal((await setupRow())?.status, 'passed'),
      10_000,
    );
    return step;
  });
  await allLost(app, release, backend);
};

async function writeEntry(
  ...[app, { token, ca }, backend]: Parameters<Story>
): Promise<void> {
  const { tokenFile, snapshotTokenFile, caFile } = backend.access(app.ref);
  await writeFile(tokenFile, token);
  await writeFile(snapshotTokenFile, token);
  await writeFile(caFile, ca);
}

const warned: Story = async (app, release, backend) => {
  await app.step('the healthy app gets a warning', async () => {
    await writeEntry(app, release, backend);
    await backUp(app);
    const { remedy } = await blockedBy(app, 'all-lost', { message: VALUE });
    await untilHealthy(app.run, app.ref);
    return release.follow(remedy);
  });
  await allLost(app, release, backend);
};

const lostUnprepared: Story = (app, release, backend) =>
  app.step('the status after a total loss leads to the restore', async () => {
    await writeEntry(app, release, backend);
    const restore = await backUp(app);
    await release.lose(0, 1, 2);
    const step = await statusStep(app, 'needs-person');
    await app.refused(restore, 'BackupCompatible', VALUE);
    await release.follow(step);
    await operate(app, release, restore);
    return step;
  });

const bootstrappedAgain: Story = (app, release, backend) =>
  app.step('the plan refuses a new token, and its fix works', async () => {
    await writeEntry(app, release, backend);
    const restore = await backUp(app);
    await release.uninstall();
    await release.install(false);
    await writeEntry(app, release, backend);
    const refusal = await release.follow(
      await app.refused(restore, 'CanRestore', VALUE),
    );
    await operate(app, release, restore);
    return refusal;
  });

/** Each story has its own installation, so it can run alone. */
function installed(
  story: Story,
  { hasBootstrapToken = true } = {},
): Stories[string] {
  return async (app, backend) => {
    const release = new ChartRelease(app);
    await app.step('three servers and a client are installed', async () => {
      await release.install(hasBootstrapToken);
      await release.writeKeys();
    });
    await story(app, release, backend);
    await app.step('every agent has the keys, and no ACL error', async () => {
      await release.verify();
      assert(!(await readFile(backend.logFile)).includes(release.token));
      return untilHealthy(app.run, app.ref);
    });
  };
}

const DEFAULTS = { hasBootstrapToken: false };

const WITH_OPT_IN: Stories = {
  'two-lost': installed(twoLost),
  reinstalled: installed(reinstalled),
  'all-lost': installed(allLost),
  'one-lost': installed(oneLost),
  'value-set': installed(adopted, DEFAULTS),
};

/** Without the chart value, only an entry gives the plugin a token. */
const WITH_ENTRY: Stories = {
  warned: installed(warned, DEFAULTS),
  unprepared: installed(lostUnprepared, DEFAULTS),
  'new-token': installed(bootstrappedAgain, DEFAULTS),
};

/** Loses the servers of a Consul like that of HashiCorp's chart, and follows only the product's advice. */
export function chartOperated(run: Run): Promise<void> {
  // A failure scenario of the same run can have the name of a story.
  const prefix = `${run.prefix}-chart`;
  const namespacesOf = (stories: Stories) =>
    Object.keys(stories).map(story => `${prefix}-${story}`);
  const created = { agent: agentConnected };
  return playStories(
    { ...run, prefix },
    'chart',
    { ...WITH_OPT_IN, ...WITH_ENTRY, ...created },
    {
      namespaces: namespacesOf(created),
      chartSecretNamespaces: namespacesOf(WITH_OPT_IN),
      restored: namespacesOf(WITH_ENTRY).map(namespace => ({
        cluster: CLUSTER,
        namespace,
        name: 'app',
      })),
    },
  );
}
