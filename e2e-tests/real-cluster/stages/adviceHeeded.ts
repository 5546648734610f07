import { AdviceItem, AdviceView } from '@stateful-apps/backstage-plugin-common';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { APPS, AppUnderTest, serversOf } from '../AppUnderTest';
import { appPath } from '../backend/appPath';
import { NO_RULES, setRules } from '../cluster/admissionRules';
import { namespaceOf, refOf, Run } from '../Run';
import { eventually } from '../settle';
import { rolledOut } from './applyApps';
import { consulWhole } from './consulWhole';
import { writeKept } from './writeKept';

const SECOND = 1000;
/**
 * Three servers are replaced in turn, each after the previous one is a voter.
 */
const LONGEST_MS = 600 * SECOND;

/**
 * The course's first Consul manifest: no volume, no anti-affinity and no
 * graceful leave.
 */
const MANIFEST = join(
  __dirname,
  '../../../plugins/stateful-apps-engine/src/__fixtures__/manifests/course-1.yaml',
);

const ADVISED: AppUnderTest = {
  ...APPS.consul,
  title: 'the first consul of the course',
  namespace: 'advised',
};

/**
 * Applies the recommendations, most severe first, with the patches and commands
 * as shown. Each one must disappear, and no data may be lost.
 */
export async function adviceHeeded(run: Run): Promise<void> {
  const { kubectl, report } = run;
  const namespace = namespaceOf(run, ADVISED);
  const path = `${appPath(refOf(run, ADVISED))}/advice`;
  // Only Backstage's administrator can enable backups, so no command does.
  const advised = async () =>
    ((await run.api.get(path)) as AdviceView).items.filter(
      it => it.reason !== 'NoBackup' || it.requests,
    );
  const folder = await mkdtemp(join(tmpdir(), 'advice-'));

  /** Follows docs/reference/recommendations.md: saves the YAML, then runs the commands. */
  const heed = async ({ reason, patch, commands }: AdviceItem) => {
    if (!commands) throw new Error('It has no commands.');
    if (patch) await writeFile(join(folder, 'advice.yaml'), patch.yaml);
    const script = [`cd '${folder}'`, ...commands].join(' &&\n');
    await kubectl.script(script, LONGEST_MS);
    await eventually(30 * SECOND, async () => {
      const items = await advised();
      if (items.some(item => item.reason === reason)) {
        throw new Error('It is still advised.');
      }
    });
  };

  /**
   * A formed cluster keeps its stored autopilot settings, whatever the servers'
   * flags are.
   */
  const hasMinQuorum = async (server: string) => {
    const command = ['consul', 'operator', 'autopilot', 'get-config'];
    const config = await kubectl.mustExec(namespace, server, command);
    if (!/^MinQuorum = 2$/m.test(config)) {
      throw new Error(`Autopilot may remove too many:\n${config}`);
    }
  };

  await kubectl.run(['create', 'namespace', namespace]);
  await setRules(kubectl, namespace, NO_RULES);
  try {
    await run.allowProbing(namespace);
    await kubectl.apply(await readFile(MANIFEST, 'utf8'), namespace);
    const whole = async () => {
      await rolledOut(kubectl, namespace, ADVISED);
      await consulWhole(run, ADVISED);
    };
    await whole();
    const servers = serversOf(ADVISED);
    const isKept = await writeKept(run, namespace, servers);
    let [next] = await eventually(30 * SECOND, async () => {
      const items = await advised();
      if (items.length === 0) throw new Error('Nothing is advised.');
      return items;
    });
    while (next) {
      const item = next;
      const isHeeded = await report.check(
        `advice heeded: ${item.reason}`,
        async () => {
          await heed(item);
          await whole();
          await isKept(servers);
          if (item.reason === 'MinQuorumZero') await hasMinQuorum(servers[0]);
          return item.sentence;
        },
      );
      // Each recommendation assumes that the previous ones were applied.
      if (!isHeeded) return;
      [next] = await eventually(30 * SECOND, advised);
    }
  } finally {
    await rm(folder, { recursive: true });
    await kubectl.run(['delete', 'namespace', namespace, '--wait=false']);
  }
}
