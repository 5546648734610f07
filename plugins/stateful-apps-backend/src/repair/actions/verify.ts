import { usesAcls } from '@stateful-apps/backstage-plugin-common';
import { RepairTarget } from '@stateful-apps/backstage-plugin-node';
import { randomUUID } from 'node:crypto';
import { runAll } from '../../lib/async';
import { ActionContext, ActionHandler } from './ActionContext';
import { UnfinishedError } from './errors';
import { stillRunning } from './pods';
import { unstagePeers } from './recoverPeers';
import { deleteRestoredMarker, requireFormerData } from './requireFormerData';
import { retryFor } from './retryFor';
import { currentServers, lacksAccess, runInServer } from './servers';

/** What a server has printed for `digest-records`: of each kind the index, and behind it the digest of what it had there. */
type RecordLines = ReadonlySet<string>;

/**
 * - `same`, `different`: what two servers had at one index.
 * - `apart`: they were seen at no index together.
 * - `untold`: one of them does not tell all that it has.
 */
type Comparison = 'same' | 'different' | 'apart' | 'untold';

/**
 * Compares what two servers have of each kind of records. Where they had the
 * same once, they have from then on: raft gives both the same entries.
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

/** A server may just be catching up, and servers whose clients write all the time have to be seen at one index. */
const AGREE_MS = 45_000;

/** Raft may reach a server long before gossip tells it who leads: until then it asks nobody for us. */
const HEAR_MS = 120_000;

/** As `digest-records` calls what an app keeps in Consul. */
const KEYS = 'keys and values';

interface Seen {
  server: RepairTarget;
  /** All that it has printed so far. */
  lines: Set<string>;
}

/** Of a leader alone nobody can tell that the servers have the same records. */
export const verify: ActionHandler<'verify'> = async (_, context) => {
  const servers = await retryFor(context, AGREE_MS, async () => {
    const found = currentServers(context);
    const replicas = context.inputs()?.statefulSet.replicas ?? 1;
    if (found.length >= replicas) return found;
    throw new Error(
      `Only ${found.length} of ${replicas} servers ${
        found.length === 1 ? 'is' : 'are'
      } running.`,
    );
  });
  await retryFor(context, AGREE_MS, () => removePeers(context));
  await retryFor(context, HEAR_MS, () => requireFormerData(context, servers));
  const found = await tryServers(context, servers).catch(leftToOperator);
  // All may have been replaced meanwhile: a cluster that has begun anew agrees as well.
  await retryFor(context, AGREE_MS, () => requireFormerData(context, servers));
  await deleteRestoredMarker(context, servers[0]);
  if (found instanceof UnfinishedError) throw found;
  return found;
};

function leftToOperator(error: unknown): UnfinishedError {
  if (error instanceof UnfinishedError) return error;
  throw error;
}

/** Writes and reads with each, and compares what they have. */
async function tryServers(
  context: ActionContext,
  servers: readonly RepairTarget[],
): Promise<string> {
  const [first] = servers;
  const why = await retryFor(context, AGREE_MS, () =>
    whyUnasked(context, first),
  );
  if (why) {
    throw new UnfinishedError(
      `Not verified, because ${why}: whether writes reach every server, and whether all servers have the same records.`,
    );
  }
  const seen = servers.map((server): Seen => ({ server, lines: new Set() }));
  try {
    const value = await retryFor(context, HEAR_MS, () =>
      writeWithEach(context, servers),
    );
    // A server that has the last one itself has all that was written before it.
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
    // What went wrong before it is what counts.
    await runInServer(context, first, { command: 'delete-marker' }).catch(
      (error: Error) =>
        context.note(
          `Could not delete the repair's test key: ${error.message}`,
        ),
    );
  }
}

/** One that follows as it is may have been out of reach when the others were told who is left. */
async function removePeers(context: ActionContext): Promise<void> {
  const told = context.run.plan.steps.flatMap(({ action }) =>
    action?.type === 'recover-peers' ? action.servers : [],
  );
  await unstagePeers(context, await stillRunning(context, told));
}

/**
 * Each writes a value of its own, and the last one once all others have: a
 * server that writes into another history does not have its value.
 *
 * @returns what the last one wrote.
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

async function whyUnasked(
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
