import { execCommand, quote } from '../../../lib/shell';
import { RaftPeer, ServerPin, StatefulSetFacts } from '../../../model';
import { usesAcls } from '../aclPermissions';
import { RepairFacts } from '../facts/RepairFacts';

/** The `consul` CLI, pointed at the API on loopback unless that has the default address. @internal */
export function consulCli({ app }: StatefulSetFacts): string {
  const { scheme = 'http', port = 8500 } = app.endpoint ?? {};
  if (scheme === 'http' && port === 8500) return 'consul';
  const verify = scheme === 'https' ? ' CONSUL_HTTP_SSL_VERIFY=false' : '';
  return `env CONSUL_HTTP_ADDR=${scheme}://127.0.0.1:${port}${verify} consul`;
}

/**
 * The line that runs a script in a server's container. With ACLs it passes the
 * operator's `CONSUL_HTTP_TOKEN` on stdin, where no process list shows it.
 *
 * @param file - a local file that the script reads from stdin.
 * @internal
 */
export function execWithToken(
  { context: { set, inputs } }: Pick<RepairFacts, 'context'>,
  pod: string,
  script: string,
  file?: string,
): string {
  if (!usesAcls(inputs)) {
    const line = execCommand(set, pod, `sh -c ${quote(script)}`, Boolean(file));
    return file ? `${line} < ${file}` : line;
  }
  const token = 'echo "$CONSUL_HTTP_TOKEN"';
  const input = file ? `{ ${token}; cat ${file}; }` : token;
  const reading = `read -r CONSUL_HTTP_TOKEN; export CONSUL_HTTP_TOKEN; ${script}`;
  return `${input} | ${execCommand(set, pod, `sh -c ${quote(reading)}`, true)}`;
}

/** The name of a file that no other repair writes: with the namespace and the instant of the plan. */
export function backupFileName(
  { context: { set, inputs } }: Pick<RepairFacts, 'context'>,
  what: string,
): string {
  const instant = inputs.now.slice(0, 19).replace(/[-:]/g, '');
  return `${set.namespace}-${what}-${instant}`;
}

/** The copy of a server's data. */
export function dataFile(facts: RepairFacts, pod: string): string {
  return `${backupFileName(facts, pod)}.tar.gz`;
}

/** A snapshot of all that a cluster has. */
export function snapshotFile(facts: Pick<RepairFacts, 'context'>): string {
  return `${backupFileName(facts, facts.context.set.name)}.snap`;
}

/**
 * Servers as their `peers.json` has them. Only the first one votes: others that
 * are behind it could elect each other, and would then take away what only it
 * has. Autopilot has them vote once they have caught up.
 *
 * @param servers - the furthest ahead first.
 * @internal
 */
export function peersOf(
  servers: ReadonlyArray<Pick<RaftPeer, 'id' | 'address'>>,
): RaftPeer[] {
  return servers.map(({ id, address }, index) => ({
    id,
    address,
    non_voter: index > 0,
  }));
}

/**
 * Written beside its place and moved there, so that raft never reads half of
 * it. Without `peers.info` Consul deletes the file unread and recovers nothing.
 */
const STAGE =
  'test -f raft/peers.info && cat > raft/peers.new && mv raft/peers.new raft/peers.json && cat raft/peers.json';

/** Consul neither leaves nor can ignore it, also where it is the first process of its container. */
const END =
  "sh -c 'kill -QUIT $(pidof consul || grep -lx consul /proc/[0-9]*/comm | cut -d/ -f3)'";

/**
 * The lines by which servers are told that they are all there is, and start
 * again with it: first a line for each, then one for all.
 *
 * @param servers - that run these peers.
 * @internal
 */
export function recoverCommands(
  set: StatefulSetFacts,
  servers: ReadonlyArray<Pick<ServerPin, 'pod' | 'dataPath'>>,
  peers: readonly RaftPeer[],
): string[] {
  const pods = servers.map(({ pod }) => pod);
  const content = quote(JSON.stringify(peers));
  const stage = (dataPath: string) =>
    `sh -c ${quote(`cd ${quote(dataPath)} && ${STAGE}`)}`;
  const restart = pods.map(pod => execCommand(set, pod, END)).join(' & ');
  return [
    ...servers.map(
      ({ pod, dataPath }) =>
        `printf '%s' ${content} | ${execCommand(
          set,
          pod,
          stage(dataPath),
          true,
        )}`,
    ),
    pods.length > 1 ? `${restart} & wait` : restart,
  ];
}
