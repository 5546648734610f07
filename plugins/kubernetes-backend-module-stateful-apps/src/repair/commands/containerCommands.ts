import { z } from 'zod';
import { readMemory } from '../../apiServer/runInContainer';
import { FIND_CONSUL, sh } from '../../consul/scripts';
import { readRestoreFacts } from '../readRestoreFacts';
import { fence, peer } from '../schemas';
import { CommandDefinitions } from './CommandDefinition';

/**
 * Fencing: each executor has a directory named by its fence number. An executor
 * exits if it finds a higher number, and deletes the directories of lower ones.
 * A paused older executor therefore cannot finish, because the file that it
 * would move into place is deleted with its directory.
 */
const FENCE = `for each in repair.*; do
  if [ "\${each#repair.}" -gt "$2" ]; then
    rm -rf "repair.$2"
    echo "A newer repair has started on this server: $each." >&2
    exit 1
  fi
  if [ "\${each#repair.}" -lt "$2" ]; then rm -rf "$each"; fi
done`;

/** Reads the file back before the move, because a rescue server consumes it as soon as it appears. */
const STAGE_PEERS = `cd "$1/raft"
if [ ! -f peers.info ]; then
  echo "raft/peers.info is missing: Consul would delete peers.json unread." >&2
  exit 1
fi
mkdir -p "repair.$2"
printf %s "$3" > "repair.$2/peers.json"
${FENCE}
[ "$(cat "repair.$2/peers.json")" = "$3" ] && mv "repair.$2/peers.json" peers.json`;

const UNSTAGE_PEERS = `cd "$1/raft"
mkdir -p "repair.$2"
${FENCE}
rm -f peers.json`;

const READ_PEERS = `cd "$1/raft"
mkdir -p "repair.$2"
${FENCE}
if [ -e peers.json ]; then cat peers.json; fi`;

const READ_PID = `pids=$(${FIND_CONSUL})
if [ -z "$pids" ]; then
  echo "No process named consul is visible in the container, so it cannot be restarted." >&2
  exit 1
fi
echo $pids`;

/**
 * Consul does not leave the cluster on SIGQUIT and cannot ignore it, even as
 * PID 1. If peers.json is gone, Consul has already restarted and may be the
 * leader, although the pod's status may not show that yet.
 */
const RESTART_SERVER = `cd "$1/raft"
mkdir -p "repair.$2"
${FENCE}
if [ -e peers.json ]; then kill -QUIT $(${FIND_CONSUL}); fi`;

/** Sends SIGHUP, because `consul reload` cannot reach a server whose certificate has expired. */
const RELOAD_CERTIFICATE = `if ! grep -qF "$1" /consul/secrets/tls/tls.crt; then
  echo "The kubelet has not updated the certificate file yet." >&2
  exit 1
fi
kill -HUP $(${FIND_CONSUL})`;

const READ_DISK = `df -Pk "$1" | tail -n 1
du -sk "$1"`;

/** The commands that need the container's files or processes. */
export const CONTAINER_COMMANDS = {
  'stage-peers': {
    schema: z.object({ peers: z.array(peer).min(1).max(15), fence }),
    exec: (it, dataPath) =>
      sh(STAGE_PEERS, dataPath, String(it.fence), JSON.stringify(it.peers)),
  },
  'unstage-peers': {
    schema: z.object({ fence }),
    exec: (it, dataPath) => sh(UNSTAGE_PEERS, dataPath, String(it.fence)),
  },
  'read-peers': {
    schema: z.object({ fence }),
    exec: (it, dataPath) => sh(READ_PEERS, dataPath, String(it.fence)),
  },
  'restart-server': {
    schema: z.object({ fence }),
    exec: (it, dataPath) => sh(RESTART_SERVER, dataPath, String(it.fence)),
  },
  'read-disk': {
    schema: z.object({}),
    exec: (_, dataPath) => sh(READ_DISK, dataPath),
  },
  'read-pid': { schema: z.object({}), exec: () => sh(READ_PID) },
  'read-version': { schema: z.object({}), exec: () => ['consul', 'version'] },
  sync: {
    schema: z.object({}),
    // Without -f, sync flushes every file system of the node.
    exec: (_, dataPath) => ['sync', '-f', dataPath],
  },
  'reload-certificate': {
    schema: z.object({ line: z.base64().length(64) }),
    exec: ({ line }) => sh(RELOAD_CERTIFICATE, line),
  },
  'read-memory': {
    schema: z.object({}),
    async local({ context, upstream, target }) {
      const server = { ...target, uid: target.podUid };
      const memory = await readMemory(context.client, upstream, server);
      return { exitCode: 0, stdout: JSON.stringify(memory), stderr: '' };
    },
  },
  'read-restore-facts': {
    schema: z.object({ isEmpty: z.boolean().optional() }),
    local: ({ context, upstream, target }, fields) =>
      readRestoreFacts(context, upstream, target, fields),
  },
} satisfies Partial<CommandDefinitions>;
