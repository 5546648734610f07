import { RepairTarget } from '@stateful-apps/backstage-plugin-node';
import { usesAcls } from '@stateful-apps/engine/operations';
import { randomUUID } from 'node:crypto';
import { runAll } from '../../lib/async';
import { ActionContext, ActionHandler } from './ActionContext';
import { UnfinishedError } from './errors';
import { stillRunning } from './pods';
import { unstagePeers } from './recoverPeers';
import { deleteRestoredMarker, requireFormerData } from './requireFormerData';
import { retryFor } from './retryFor';
import {
  checkDeferredToken,
  currentServers,
  lacksAccess,
  runInServer,
} from './servers';

/**
 * A server's output of `digest-records`. Each line has a kind of record, an
 * index and the digest at that index.
 */
type RecordLines = ReadonlySet<string>;

/**
 * - `same`, `different`: the result at an index that both servers reported.
 * - `apart`: the servers reported no common index.
 * - `untold`: a server does not return all records of this kind.
 */
type Comparison = 'same' | 'different' | 'apart' | 'untold';

/**
 * Compares two servers for each kind of record. One match is enough, because
 * Raft gives both the same entries from then on.
 */
export function compareRecords(
  one: RecordLines,
  other: RecordLines,
): Map<string, Comparison> {
  const [first, second] = [byKind(one), byKind(other)];
  return new Map(
    [...first].map(([kind, lines]) => [
      kind,
      compare(lines, second.get(kind) ?? []),
    ]),
  );
}

function byKind(lines: RecordLines): Map<string, string[]> {
  const kinds = new Map<string, string[]>();
  for (const line of lines) {
    const [kind, at] = line.split(/: ?/);
    const before = kinds.get(kind) ?? [];
    kinds.set(kind, at ? [...before, at] : before);
  }
  return kinds;
}

function compare(one: string[], other: string[]): Comparison {
  if (one.length === 0 || other.length === 0) return 'untold';
  const indexes = new Set(one.map(indexOf));
  const common = other.filter(line => indexes.has(indexOf(line)));
  if (common.length === 0) return 'apart';
  return common.some(line => one.includes(line)) ? 'same' : 'different';
}

function indexOf(line: string): string {
  return line.split(' ')[0];
}

/**
 * A server may be catching up, and under constant writes it takes time to see
 * all servers at one index.
 */
const AGREE_MS = 45_000;

/**
 * Raft can reach a server long before gossip tells it the leader. Until then it
 * cannot forward requests.
 */
const LEADER_KNOWN_MS = 120_000;

/** The name of the KV store in the output of `digest-records`. */
const KEYS = 'keys and values';

interface Seen {
  server: RepairTarget;
  /** The output of all attempts so far. */
  lines: Set<string>;
}

/**
 * Verifies the data on every server, because having a leader does not prove
 * that the servers agree.
 */
export const verify: ActionHandler<'verify'> = async (_, context) => {
  const servers = await retryFor(context, AGREE_MS, async () => {
    const found = currentServers(context);
    const replicas = context.inputs()?.statefulSet.replicas ?? 1;
    if (found.length >= replicas) return found;
    throw new Error(
      `Only ${found.length} of ${replicas} servers ${found.length === 1 ? 'is' : 'are'} running.`,
    );
  });
  await retryFor(context, AGREE_MS, () => removePeers(context));
  await retryFor(context, LEADER_KNOWN_MS, () =>
    requireFormerData(context, servers),
  );
  const found = await tryServers(context, servers).catch(leftToOperator);
  // All servers may have been replaced meanwhile, and a new, empty cluster
  // agrees too.
  await retryFor(context, AGREE_MS, () => requireFormerData(context, servers));
  await deleteRestoredMarker(context, servers[0]);
  if (found instanceof UnfinishedError) throw found;
  return found;
};

function leftToOperator(error: unknown): UnfinishedError {
  if (error instanceof UnfinishedError) return error;
  throw error;
}

/** Writes and reads through each server, then compares their records. */
async function tryServers(
  context: ActionContext,
  servers: readonly RepairTarget[],
): Promise<string> {
  const [first] = servers;
  const why = await retryFor(context, AGREE_MS, () =>
    whyUnverifiable(context, first),
  );
  if (why) {
    throw new UnfinishedError(
      `Not verified, because ${why}: whether writes reach every server, and whether all servers have the same records.`,
    );
  }
  await retryFor(context, AGREE_MS, () =>
    checkDeferredToken(context, 'The data was not verified.'),
  );
  const seen = servers.map((server): Seen => ({ server, lines: new Set() }));
  try {
    const value = await retryFor(context, LEADER_KNOWN_MS, () =>
      writeWithEach(context, servers),
    );
    // A server that has the last write locally also has all earlier ones.
    await retryFor(context, AGREE_MS, () =>
      runAll(servers, server =>
        runInServer(context, server, { command: 'read-marker', value }),
      ),
    );
    return await retryFor(context, AGREE_MS, async () => {
      await Promise.all(
        seen.map(async ({ server, lines }) => {
          const command = 'digest-records';
          const printed = await runInServer(context, server, { command });
          for (const line of printed.split('\n')) lines.add(line);
        }),
      );
      return requireSameRecords(seen);
    });
  } finally {
    // A failed cleanup must not hide an earlier error.
    await runInServer(context, first, { command: 'delete-marker' }).catch(
      (error: Error) =>
        context.note(
          `Could not delete the repair's test key: ${error.message}`,
        ),
    );
  }
}

/**
 * A follower may have been unreachable when its `peers.json` was to be removed.
 */
async function removePeers(context: ActionContext): Promise<void> {
  const staged = context.run.plan.steps.flatMap(({ action }) =>
    action?.type === 'recover-peers' ? action.servers : [],
  );
  await unstagePeers(context, await stillRunning(context, staged));
}

/**
 * Writes a unique value through each server, and through the last one only
 * after the others. A server whose log has diverged then lacks the final value.
 *
 * @returns the final value.
 */
async function writeWithEach(
  context: ActionContext,
  servers: readonly RepairTarget[],
): Promise<string> {
  const write = async (server: RepairTarget) => {
    const value = randomUUID();
    await runInServer(context, server, { command: 'write-marker', value });
    return value;
  };
  await runAll(servers.slice(0, -1), write);
  return write(servers[servers.length - 1]);
}

async function whyUnverifiable(
  context: ActionContext,
  server: RepairTarget,
): Promise<string | undefined> {
  const inputs = context.inputs();
  const hasAcl = inputs && usesAcls(inputs);
  if (!hasAcl && server.scheme !== 'https') return undefined;
  if (!(await lacksAccess(context, server))) return undefined;
  return hasAcl
    ? 'no repairToken is set'
    : 'no ca is set for Consul’s HTTPS API';
}

function requireSameRecords(seen: Seen[]): string {
  const [first, ...others] = seen;
  if (others.length === 0)
    return `A test key was written and read through ${first.server.pod}.`;
  const compared = others.flatMap(({ server, lines }) =>
    [...compareRecords(first.lines, lines)].map(([kind, found]) => ({
      both: `${first.server.pod} and ${server.pod}`,
      kind,
      found,
    })),
  );
  const other = compared.find(({ found }) => found === 'different');
  if (other) {
    throw new Error(
      `${other.both} have different ${other.kind} at the same index: their Raft logs have diverged. Keep the data of both servers, and ask the data's owner which is correct.`,
    );
  }
  const written = `A test key was written and read through each of ${seen.length} servers`;
  const apart = compared.find(({ found }) => found === 'apart');
  if (apart) {
    throw new UnfinishedError(
      `${written}. Not verified: whether ${apart.both} have the same ${apart.kind}, because these change too fast to compare at one index. Compare them while no client writes.`,
    );
  }
  const keys = compared.find(({ kind }) => kind === KEYS);
  if (keys?.found === 'untold') {
    throw new UnfinishedError(
      `${written}. Not verified: whether all servers have the same ${KEYS}, because the repairToken cannot read all keys. With enable_key_list_policy, it requires key:list.`,
    );
  }
  const listed = (word: string) =>
    new Intl.ListFormat('en').format(
      new Set(compared.flatMap(it => (it.found === word ? it.kind : []))),
    );
  const untold = listed('untold');
  return `${written}, and all servers have the same ${listed('same')}.${
    untold &&
    ` Not compared, because Consul does not return them in full: ${untold}.`
  }`;
}
