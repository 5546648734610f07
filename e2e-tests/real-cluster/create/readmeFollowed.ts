import { BackupsView, SetupView } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse } from 'yaml';
import { stopAll } from '../../../scripts/lib/children.mjs';
import { connect, startBackend } from '../../control-plane/backstage';
import { appPath } from '../backend/appPath';
import { ChangedApp } from '../change/ChangedApp';
import { NO_RULES } from '../cluster/admissionRules';
import { loseTwoAndRepair } from '../nodes/voterProbe';
import { Run } from '../Run';
import { eventually } from '../settle';
import { post, untilHealthy } from './directCreation';
import { Scaffolder } from './Scaffolder';

const STORY = 'readme';
const KEYS = 50;
const NUMBERS = Array.from({ length: KEYS }, (_, index) => index + 100);

/** A template with the README's example, which outputs the commands for a client. */
async function readmeTemplate({ run, ref }: ChangedApp): Promise<object> {
  const readme = await readFile(join(run.checkout, 'README.md'), 'utf8');
  const [step] = parse(/```yaml\n([^`]+)```/.exec(readme)![1]);
  const content = `\${{ steps.${step.id}.output.clientAccess }}`;
  return {
    apiVersion: 'scaffolder.backstage.io/v1beta3',
    kind: 'Template',
    metadata: { name: STORY },
    spec: {
      owner: 'guests',
      type: 'service',
      steps: [{ ...step, input: { ...step.input, ...ref } }],
      output: { text: [{ title: 'Client', content }] },
    },
  };
}

/** Queries a server from its own container, with nothing but the files that the task's commands saved. */
async function asClient(
  { run, ref }: ChangedApp,
  directory: string,
  ordinal: number,
  command: string,
): Promise<string> {
  const [ca, token] = await Promise.all(
    [`${ref.name}-ca.crt`, 'my-client.token'].map(it =>
      readFile(join(directory, it), 'utf8'),
    ),
  );
  const script = `export CONSUL_HTTP_TOKEN=${token.trim()} CONSUL_CACERT=/dev/shm/ca.crt
unset CONSUL_HTTP_TOKEN_FILE
echo '${ca}' > $CONSUL_CACERT
${command}`;
  const pod = `${ref.name}-${ordinal}`;
  const output = await run.kubectl.run(
    ['-n', ref.namespace, 'exec', '-i', pod, '--', 'sh', '-e'],
    { input: script, timeoutMs: 240_000 },
  );
  return output.trim();
}

async function play(app: ChangedApp, directory: string): Promise<void> {
  const { run, ref } = app;
  await app.step('the setup check passes', async () => {
    const view = await post<SetupView>(run, 'setup/check', {});
    const checks = [view, ...view.clusters].flatMap(it => it.checks);
    assert.deepEqual(
      checks.filter(it => it.status === 'failed'),
      [],
    );
  });
  await app.step("the example's Consul admits a client", async () => {
    const scaffolder = new Scaffolder(run.api.baseUrl);
    const task = await scaffolder.run({ name: STORY, ref });
    assert.equal(task.status, 'completed', task.text);
    const status = await untilHealthy(run, ref);
    const [{ content }] = task.output.text as Array<{ content: string }>;
    await run.kubectl.script(`cd ${directory}\n${content}`, 120_000);
    const put = `for n in ${NUMBERS.join(' ')}; do consul kv put my-client/$n $n; done`;
    await asClient(app, directory, 0, put);
    return status;
  });
  await app.step('no key is readable without a token', async () => {
    const proxy = `/api/v1/namespaces/${ref.namespace}/pods`;
    for (const server of ['app-0:8500', 'https:app-0:8501']) {
      for (const path of ['kv/my-client/100', 'snapshot']) {
        const url = `${proxy}/${server}/proxy/v1/${path}`;
        const { code } = await run.kubectl.try(['get', '--raw', url]);
        assert.notEqual(code, 0, url);
      }
    }
    await app.kubectl(
      'get',
      '--raw',
      `${proxy}/https:app-0:8501/proxy/v1/status/leader`,
    );
  });
  await app.step('it is backed up without a request, and Protected', () =>
    eventually(
      240_000,
      async () => {
        const view = (await run.api.get(
          `${appPath(ref)}/backups`,
        )) as BackupsView;
        assert.equal(view.items[0]?.trigger, 'schedule', JSON.stringify(view));
        const { protection } = await run.api.app(ref);
        assert.equal(protection?.state, 'protected', protection?.reason);
      },
      3_000,
    ),
  );
  await app.step(
    'two servers are lost, and repaired with all keys',
    async () => {
      await app.sh(0, 'consul kv put kept yes');
      const result = await loseTwoAndRepair(app);
      for (const ordinal of [0, 1, 2])
        await eventually(60_000, async () =>
          assert.equal(
            await asClient(
              app,
              directory,
              ordinal,
              'consul kv get -stale -recurse my-client/',
            ),
            NUMBERS.map(it => `my-client/${it}:${it}`).join('\n'),
          ),
        );
      return `${result} ${KEYS} keys on each server`;
    },
  );
}

/** Runs the README's `connect` command and its example, with no other setting. */
export async function readmeFollowed(run: Run): Promise<void> {
  const { kubectl, prefix } = run;
  const directory = await mkdtemp(join(tmpdir(), 'stateful-apps-readme-'));
  const planned = new ChangedApp(run, STORY);
  const { namespace } = planned.ref;
  const home = `${prefix}-backstage`;
  try {
    for (const name of [home, namespace])
      await kubectl.run(['create', 'namespace', name]);
    await planned.rules(NO_RULES);
    const secrets = await connect(kubectl, directory, [namespace], home);
    const api = await startBackend(directory, STORY, secrets, [
      await readmeTemplate(planned),
    ]);
    await play(new ChangedApp({ ...run, api }, STORY), directory);
  } finally {
    await stopAll();
    // The names of its ClusterRoles do not start with the run's prefix.
    const manifests = join(directory, 'stateful-apps-setup', 'manifests');
    await kubectl.try(['delete', '--wait=false', '--filename', manifests]);
    await rm(directory, { recursive: true, force: true });
  }
}
