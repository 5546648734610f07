import {
  execCommand,
  quote,
  RaftPeer,
  ServerPin,
  StatefulSetFacts,
} from '../../../common';
import { RepairFacts } from '../../facts/RepairFacts';
import { usesAcls } from '../../steps/aclPermissions';

/** The `consul` CLI, pointed at the API on loopback unless that has the default address. */
export function consulCli({ app }: StatefulSetFacts): string {
  const { scheme = 'http', port = 8500 } = app.endpoint ?? {};
  if (scheme === 'http' && port === 8500) return 'consul';
  const verify = scheme === 'https' ? ' CONSUL_HTTP_SSL_VERIFY=false' : '';
  return `env CONSUL_HTTP_ADDR=${scheme}://127.0.0.1:${port}${verify} consul`;
}

/**
 * The command that runs a script in a server's container. With ACLs it passes
 * the operator's `CONSUL_HTTP_TOKEN` on stdin, where no process list shows it.
 *
 * @param file - A local file that the script reads from stdin.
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

/** A request with the operator's token, which the API server's proxy would not forward. */
export function curlWithToken(path: string): string {
  return `echo "X-Consul-Token: $CONSUL_HTTP_TOKEN" | curl -fsS -H @- "\${CONSUL_HTTP_ADDR:?}"/v1/${path}`;
}

/**
 * A file name that is unique to this repair: it has the namespace and the
 * plan's timestamp.
 */
export function backupFileName(
  { context: { set, inputs } }: Pick<RepairFacts, 'context'>,
  what: string,
): string {
  const instant = inputs.now.slice(0, 19).replace(/[-:]/g, '');
  return `${set.namespace}-${what}-${instant}`;
}

/** The file name for a copy of a server's data. */
export function dataFile(facts: RepairFacts, pod: string): string {
  return `${backupFileName(facts, pod)}.tar.gz`;
}

/** The file name for a snapshot of the cluster. */
export function snapshotFile(facts: Pick<RepairFacts, 'context'>): string {
  return `${backupFileName(facts, facts.context.set.name)}.snap`;
}

/**
 * The entries of `peers.json`. Only the first server is a voter: servers that
 * are behind could otherwise elect each other and discard its newer entries.
 * Autopilot promotes them once they catch up.
 *
 * @param servers - The most up-to-date server first.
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
 * Writes `peers.json` by rename, so Raft never reads a partial file. Without
 * `peers.info`, Consul deletes the file unread and recovers nothing.
 */
const STAGE =
  'test -f raft/peers.info && cat > raft/peers.new && mv raft/peers.new raft/peers.json && cat raft/peers.json';

/**
 * SIGQUIT stops Consul without leaving the cluster, even if it is PID 1 in its
 * container.
 */
const QUIT =
  "sh -c 'kill -QUIT $(pidof consul || grep -lx consul /proc/[0-9]*/comm | cut -d/ -f3)'";

/**
 * The commands that recover servers with `peers.json`: one for each server to
 * write the file, then one that restarts all of them.
 *
 * @param servers - The processes that run these peers.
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
  const restart = pods.map(pod => execCommand(set, pod, QUIT)).join(' & ');
  return [
    ...servers.map(
      ({ pod, dataPath }) =>
        `printf '%s' ${content} | ${execCommand(set, pod, stage(dataPath), true)}`,
    ),
    pods.length > 1 ? `${restart} & wait` : restart,
  ];
}
