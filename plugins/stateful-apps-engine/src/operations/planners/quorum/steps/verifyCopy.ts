import {
  createCommand,
  execCommand,
  quote,
  RepairStep,
  shellCommand,
} from '../../../../common';
import { RepairFacts } from '../../../facts/RepairFacts';
import { usesAcls } from '../../../steps/aclPermissions';
import { scratchPod } from '../../../steps/objects/scratchPods';
import {
  consulCli,
  dataFile,
  execWithToken,
  snapshotFile,
} from '../../shared/consulCommands';

const DATA = '/tmp/data';

/** Consul 1.15 to 1.19 open an empty BoltDB beside a WAL unless they are told to use it. */
const LOG_STORE = `if [ -d raft/wal ] && [ ! -e raft/raft.db ]; then set -- -hcl='raft_logstore { backend = "wal" }'; fi`;

const PRINT_LICENSE =
  'if [ -n "$CONSUL_LICENSE" ]; then printf %s "$CONSUL_LICENSE"; else cat "$CONSUL_LICENSE_PATH"; fi';

/** The name of the rescue pod, which runs the temporary server. */
export function rescuePodOf({ context: { set } }: RepairFacts): string {
  return `${set.name}-rescue`;
}

/**
 * A stale snapshot of the survivor has only its applied entries. A
 * single-server cluster on the copy commits the rest of the log too, and
 * verifies the copy while the original still exists.
 *
 * It uses the survivor's name and ID, so the snapshot's catalog gains no extra
 * node.
 */
export function verifyCopyStep(facts: RepairFacts): RepairStep {
  const [best] = facts.survivors;
  const rescuePod = rescuePodOf(facts);
  const { container } = best.pin;
  const kubectl = shellCommand`kubectl -n ${facts.context.set.namespace}`;
  const run = (script: string, options = '') =>
    `${kubectl} exec ${options}${rescuePod} -c ${quote(container)} -- sh -c ${quote(script)}`;
  // On loopback, nothing else reaches a server that runs without ACLs and TLS.
  const peer = `[{"id":"%s","address":"127.0.0.1:8300","non_voter":false}]`;
  const file = snapshotFile(facts);
  const { set, inputs } = facts.context;
  const probe = inputs.probes.get(best.pin.podUid);
  const { datacenter = 'dc1', build = '' } =
    probe?.kind === 'consul' ? probe : {};
  const isEnterprise = /enterprise|[-+]ent\b/.test(`${best.image} ${build}`);
  const pod = scratchPod(inputs, {
    name: rescuePod,
    container,
    image: best.image,
    command: ['sleep', '3600'],
  });
  const agent = [
    ...(isEnterprise ? ['CONSUL_LICENSE_PATH=/tmp/consul.hclic'] : []),
    `consul agent -server -data-dir=${DATA} -node=${quote(best.nodeName)}`,
    `-datacenter=${quote(datacenter)} -bind=127.0.0.1`,
    `-hcl='connect { enabled = false }'`,
    // Consul before 1.13 refuses this setting.
    ...(/^1\.(\d|1[0-2])\./.test(build)
      ? []
      : [`-hcl='peering { enabled = false }'`]),
    `-hcl='disable_update_check = true' -hcl='performance { raft_multiplier = 1 }' "$@"`,
  ].join(' ');
  const copyLicense = `${execCommand(set, best.name, `sh -c ${quote(PRINT_LICENSE)}`)} | ${run('cat > /tmp/consul.hclic && test -s /tmp/consul.hclic', '-i ')}`;
  const token = usesAcls(inputs)
    ? ' The last command, and later ones, need the acl.tokens.initial_management token in CONSUL_HTTP_TOKEN.'
    : '';
  return {
    sentence: `Start a temporary server on the copy of ${best.name}, and take a complete snapshot from it.`,
    commands: [
      createCommand(pod),
      `${kubectl} wait --for=condition=Ready pod/${rescuePod} --timeout=15m`,
      `${run(`mkdir ${DATA} && tar -C ${DATA} -xzf -`, '-i ')} < ${dataFile(facts, best.name)}`,
      ...(isEnterprise ? [copyLicense] : []),
      run(`cd ${DATA} && printf '${peer}' "$(cat node-id)" > raft/peers.json`),
      run(`cd ${DATA}; ${LOG_STORE}; ${agent} > /tmp/log 2>&1 < /dev/null &`),
      `until ${run('consul snapshot save /tmp/consul.snap')}; do sleep 1; done`,
      `${run('cat /tmp/consul.snap')} > ${file}`,
      `tar -tzf ${file} | grep state.bin`,
      execWithToken(
        facts,
        best.name,
        `rm "$(mktemp)" && ${consulCli(set)} info > /dev/null`,
      ),
    ],
    expects: `Errors for a few seconds until the server is the leader, then state.bin. Continue only if the snapshot's index is at least ${best.lastIndex} and the last command succeeds: it tests what the restore needs.${token}`,
    action: {
      type: 'prove-copy',
      server: best.pin,
      rescuePod,
      image: best.image,
    },
  };
}
