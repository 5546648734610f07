import { ServerPin } from '@stateful-apps/backstage-plugin-common';
import { RepairTarget } from '@stateful-apps/backstage-plugin-node';
import { podOfAction } from '@stateful-apps/engine/operations';
import { sleep } from '../../lib/clock';
import { containerState } from '../../pods/podObject';
import { PodStartWait } from '../../pods/PodStartWait';
import { readArchive } from '../backup/archive';
import { ActionContext, ActionHandler } from './ActionContext';
import { readDiskSpace, requireDiskSpace } from './diskSpace';
import { requireInputs } from './objects';
import { objectRef, readPod } from './pods';
import { requireMemory } from './requireMemory';
import { freePodName, RESCUE_RAFT_ADDRESS } from './rescuePod';
import { checkRestorePath } from './restorePath';
import { retryFor } from './retryFor';
import { backupNames, saveVerified } from './saveData';
import { currentServers, runInServer, targetOf } from './servers';

const READ_MS = 120_000;
const POLL_MS = 1_000;
const LEAD_MS = 60_000;

/**
 * Verifies the copy by starting a temporary server on it, which must become the
 * leader.
 */
export const verifyCopy: ActionHandler<'prove-copy'> = async (
  action,
  context,
) => {
  const { server, rescuePod: name } = action;
  const { run, backups, hold, signal, gateway } = context;
  await freePodName(context, name);
  const pod = await startPod(action, context);
  const { cluster, namespace } = run.ref;
  const { container, dataPath, nodeId } = server;
  const target: RepairTarget = {
    cluster,
    namespace,
    pod: name,
    podUid: pod.uid,
    container,
    dataPath,
  };
  const data = await backups.read(hold.id, backupNames.data(server));
  if (!data) throw new Error(`There is no copy of the data of ${server.pod}.`);
  const disk = await readDiskSpace(context, targetOf(run.ref, server));
  // Kubernetes evicts pods from a node whose disk is full, possibly the
  // survivor.
  requireDiskSpace({
    what: `The data of ${server.pod} needs`,
    wanted: disk.used,
    where: `on the node of ${name}`,
    free: (await readDiskSpace(context, target)).free,
  });
  await gateway.load(target, 'data', data, { signal });
  if (isEnterprise(action, context)) {
    const from = targetOf(run.ref, server);
    const license = gateway.save(from, 'license', { signal });
    await gateway.load(target, 'license', license, { signal });
  }
  await runInServer(context, target, {
    command: 'stage-peers',
    peers: [{ id: nodeId, address: RESCUE_RAFT_ADDRESS, non_voter: false }],
    fence: hold.fence,
  });
  await context.note(`Starting ${name} on the copy of ${server.pod}.`);
  const { bytes } = await retryFor(context, LEAD_MS, async () => {
    // This key later identifies a cluster into which the snapshot was restored.
    await runInServer(context, target, {
      command: 'write-marker',
      marker: 'restored',
      value: run.id,
    });
    return saveVerified(
      context,
      { target, content: 'snapshot' },
      { name: backupNames.snapshot(server), expected: 'snapshot' },
    );
  });
  const meta = await readMeta(context, server);
  requireLastIndex(context, server, meta.Index);
  await checkRebuildPath(context, server.pod, {
    snapshotBytes: bytes + (meta.Size ?? 0),
    stateBytes: meta.Size,
  });
  // The temporary server had the survivor's memory limit. The new cluster gets that of the empty servers.
  const empty = currentServers(context).filter(it =>
    run.plan.survivors.every(survivor => survivor.name !== it.pod),
  );
  await requireMemory(context, empty, meta.Size ?? 0);
  return `Verified the copy of ${server.pod}: a temporary server started from it, became the leader and produced a consistent snapshot.`;
};

async function readMeta(
  { backups, hold }: ActionContext,
  server: ServerPin,
): Promise<{ Index?: number; Size?: number }> {
  const name = backupNames.snapshot(server);
  const snapshot = await backups.read(hold.id, name);
  if (!snapshot) throw new Error(`${name} was not saved.`);
  const files = await readArchive(snapshot);
  return JSON.parse(files.get('meta.json')?.text ?? '{}');
}

/** A rescue server that ignores the Raft log still starts, from the last snapshot on disk. */
function requireLastIndex(
  { run }: ActionContext,
  { pod, nodeId }: ServerPin,
  index = 0,
): void {
  const { survivors } = run.plan;
  const { lastIndex } =
    survivors.find(it => it.nodeId === nodeId) ?? survivors[0];
  if (index >= lastIndex) return;
  throw new Error(
    `The snapshot ends at Raft index ${index}, but ${pod} has entries up to ${lastIndex}. Restoring it would lose them, so no pod was deleted. Recover from the saved copy manually, with the server's own raft_logstore settings.`,
  );
}

/** Also checks the empty servers, because they run with the configuration that the new cluster gets. */
export async function checkRebuildPath(
  context: Parameters<typeof currentServers>[0] &
    Parameters<typeof checkRestorePath>[0] & {
      run: Pick<ActionContext['run'], 'plan'>;
    },
  pod: string,
  sizes: { snapshotBytes?: number; stateBytes?: number } = {},
): Promise<void> {
  const servers = currentServers(context);
  const target = servers.find(it => it.pod === pod);
  if (!target) throw new Error(`${pod} is not running.`);
  const survivors = new Set(context.run.plan.survivors.map(it => it.name));
  const successors = servers.filter(
    it => it !== target && !survivors.has(it.pod),
  );
  await checkRestorePath(context, target, { ...sizes, successors });
}

function isEnterprise(
  { server, image }: Parameters<typeof verifyCopy>[0],
  { inputs }: ActionContext,
): boolean {
  const probe = inputs()?.probes.get(server.podUid);
  const build = probe?.kind === 'consul' ? probe.build : undefined;
  return /enterprise|[-+]ent\b/.test(`${image} ${build}`);
}

async function startPod(
  action: Parameters<typeof verifyCopy>[0],
  context: ActionContext,
): Promise<{ uid: string }> {
  const { run, gateway, signal } = context;
  const { server, rescuePod: name } = action;
  const like = await readPod(context, server.pod);
  if (!like) throw new Error(`${server.pod} was replaced.`);
  const pod = podOfAction(requireInputs(context), action, {
    id: run.id,
    like: like.spec,
  });
  await gateway.createObject(objectRef(context, 'pods', name), pod, { signal });
  const wait = new PodStartWait(context);
  for (;;) {
    const now = await retryFor(context, READ_MS, () => readPod(context, name));
    if (now && containerState(now, server.container).running)
      return { uid: now.metadata.uid };
    const why = await wait.whyOver(now);
    if (why) throw new Error(`Pod ${name} did not start: ${why}`);
    await sleep(context.clock, POLL_MS, signal);
    signal.throwIfAborted();
  }
}
