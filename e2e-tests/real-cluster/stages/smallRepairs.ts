import { RepairRequest } from '@stateful-apps/backstage-plugin-common';
import { APPS, AppUnderTest } from '../AppUnderTest';
import { RepairApiDriver } from '../repair/RepairApiDriver';
import { namespaceOf, refOf, Run } from '../Run';
import { eventually } from '../settle';
import { calledHealthy } from './calledHealthy';
import { consulWhole } from './consulWhole';
import { keepWriting } from './keepWriting';

const SECOND = 1000;

/**
 * A dedicated cluster whose servers may share nodes, so five fit, and all fit
 * on one node.
 */
export const SMALL_REPAIRS: AppUnderTest = {
  ...APPS.consulPersistent,
  title: 'consul with claims',
  namespace: 'small-repairs',
  servers: 3,
};

/**
 * Restarts, wipes, removes and adds servers through the API. The cluster must
 * accept writes throughout.
 */
export async function smallRepairs(run: Run): Promise<void> {
  const namespace = namespaceOf(run, SMALL_REPAIRS);
  const ref = refOf(run, SMALL_REPAIRS);
  await consulWhole(run, SMALL_REPAIRS);

  const desk = new RepairApiDriver(run, ref);
  const consul = (pod: string, ...words: string[]) =>
    run.kubectl.mustExec(namespace, pod, ['consul', ...words]);
  const leader = () =>
    eventually(60 * SECOND, async () => {
      const { identities, verdict } = await run.api.app(ref);
      const found = identities.find(({ member }) => member?.raft === 'leader');
      if (!found) throw new Error(`There is no leader. ${verdict.sentence}`);
      return found.ordinal;
    });
  /** Runs the operation while writes continue through an unaffected server. */
  const check = (title: string, through: string, request: RepairRequest) =>
    run.report.check(title, async () => {
      const writing = keepWriting(() =>
        consul(through, 'kv', 'put', 'written', String(Date.now())),
      );
      try {
        await desk.done(await desk.begin(request));
      } finally {
        await writing.stop();
      }
      return writing.summary();
    });

  const first = await leader();
  await check('the leader restarted', `consul-${(first + 1) % 3}`, {
    repair: 'restart-pod',
    ordinal: first,
  });

  const follower = ((await leader()) + 1) % 3;
  const stays = `consul-${(follower + 1) % 3}`;
  await check('a server emptied', stays, {
    repair: 'refresh-volume',
    ordinal: follower,
  });

  await loseVolume(run, namespace, `data-consul-${follower}`);
  await check('a claim made anew that has lost its volume', stays, {
    repair: 'recreate-claim',
    ordinal: follower,
  });

  const autopilot = (cleanUp: boolean) =>
    consul(
      stays,
      ...['operator', 'autopilot', 'set-config'],
      `-cleanup-dead-servers=${cleanUp}`,
    );
  await autopilot(false);
  try {
    const pod = `consul-${follower}`;
    const inNamespace = (...words: string[]) =>
      run.kubectl.run(['--namespace', namespace, ...words]);
    await inNamespace('delete', 'pvc', `data-${pod}`, '--wait=false');
    await inNamespace('delete', 'pod', pod, '--force', '--grace-period=0');
    const ghost = await eventually(180 * SECOND, async () => {
      const { quorum, otherMembers } = await run.api.app(ref);
      const lost = otherMembers.find(
        ({ voter, gossip }) => voter && gossip !== 'alive',
      );
      if (!lost?.nodeId || quorum?.voters !== 4) {
        throw new Error('The lost server is not yet one too many.');
      }
      return lost.nodeId;
    });
    await check('a lost voter removed', stays, {
      repair: 'remove-peer',
      nodeId: ghost,
    });
  } finally {
    await autopilot(true);
  }

  for (const replicas of [5, 3]) {
    await check(`scaled to ${replicas}`, 'consul-0', {
      repair: 'scale',
      replicas,
    });
  }
  await run.report.check('no small repair lost anything', () =>
    calledHealthy(run.api, ref, 60 * SECOND),
  );
}

/** Simulates the permanent loss of a disk: the PVC remains, in phase Lost. */
async function loseVolume(
  { kubectl }: Run,
  namespace: string,
  claim: string,
): Promise<void> {
  const [{ spec }] = await kubectl.get([
    ...['--namespace', namespace, `persistentvolumeclaim/${claim}`],
  ]);
  const volume: string = spec.volumeName;
  await kubectl.run(['delete', 'pv', volume, '--wait=false']);
  await kubectl.run([
    ...['patch', 'pv', volume, '--type=merge'],
    '--patch={"metadata":{"finalizers":null}}',
  ]);
}
