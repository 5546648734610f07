import {
  MemberData,
  MemberProblem,
} from '@stateful-apps/backstage-plugin-common';

/** The fields of a stream in `/jsz` that the checks read. */
interface StreamDetail {
  name: string;
  cluster?: {
    leader?: string;
    replicas?: Array<{ name: string; current: boolean }>;
  };
  config?: {
    num_replicas: number;
    storage: 'file' | 'memory';
    discard?: 'old' | 'new';
    max_msgs?: number;
    max_bytes?: number;
    sealed?: boolean;
  };
  state?: { messages: number; bytes: number };
}

/** An account's use of all servers. A limit is 0 if the account has tiers. */
interface AccountDetail {
  name: string;
  storage?: number;
  memory?: number;
  reserved_storage?: number;
  reserved_memory?: number;
  stream_detail?: StreamDetail[];
}

/** The fields of `/jsz` that the checks read. */
export interface JetStreamInfo {
  storage?: number;
  memory?: number;
  config?: { max_storage?: number; max_memory?: number; store_dir?: string };
  api?: { level?: number };
  streams?: number;
  /** The number of accounts, of which `account_details` has one page. */
  total?: number;
  account_details?: AccountDetail[];
}

/** `little`: no room for a message of average size. `none`: nearly full as well. */
type Room = 'enough' | 'little' | 'none';

/** One server's copy of a stream. */
export interface Stream extends MemberData {
  /** As `/healthz` writes it: `<account> > <stream>`. */
  id: string;
  hasMajority: boolean;
  streamRoom: Room;
  accountRoom: Room;
}

/** The account of a server that defines none. */
const DEFAULT_ACCOUNT = '$G';
const NAME_LENGTH = 32;
const NAMES = 3;

/** Keeps both ends, because generated names often differ only in their suffix. */
export function shorten(name: string): string {
  const letters = [...name];
  if (letters.length <= NAME_LENGTH) return name;
  const half = NAME_LENGTH / 2;
  return `${letters.slice(0, half).join('')}…${letters.slice(1 - half).join('')}`;
}

/** What a status calls a stream. */
export function streamName(account: string, stream: string): string {
  const prefix = account === DEFAULT_ACCOUNT ? '' : `${shorten(account)}/`;
  return `stream ${prefix}${shorten(stream)}`;
}

/** Names at most three. They are sorted, because a server lists them in any order. */
export function listStreams(streams: ReadonlyArray<{ name: string }>): string {
  const names = [...new Set(streams.map(it => it.name))].sort();
  const more = names.length - NAMES;
  return `${names.slice(0, NAMES).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}

/**
 * Only the leader's `current` flags count, because a follower marks healthy peers
 * as not current. After a full stop, a lone server names itself the leader.
 */
function hasMajority({ cluster }: StreamDetail, copies: number): boolean {
  const { leader, replicas = [] } = cluster ?? {};
  if (!leader) return false;
  if (replicas.some(it => it.name === leader)) return true;
  return 1 + replicas.filter(it => it.current).length > copies / 2;
}

/** With more room than this, small messages still fit. */
const NEARLY_FULL = 0.9;

function roomFor(size: number, used: number, limit: number): Room {
  if (limit <= 0 || used + size <= limit) return 'enough';
  return used >= NEARLY_FULL * limit ? 'none' : 'little';
}

const averageSize = ({ state }: StreamDetail): number =>
  state?.messages ? state.bytes / state.messages : 1;

/** Only a stream that discards new messages rejects any. A sealed stream is meant to take none. */
function streamRoom(detail: StreamDetail): Room {
  const { config, state } = detail;
  if (config?.discard !== 'new' || config.sealed || !state?.messages)
    return 'enough';
  const { max_msgs: maxMessages = -1, max_bytes: maxBytes = -1 } = config;
  return maxMessages > 0 && state.messages >= maxMessages
    ? 'none'
    : roomFor(averageSize(detail), state.bytes, maxBytes);
}

/** A full account rejects messages, whatever the discard policy. */
function accountRoom(account: AccountDetail, detail: StreamDetail): Room {
  const { config } = detail;
  if (!config || config.sealed) return 'enough';
  const [used = 0, limit = 0] =
    config.storage === 'memory'
      ? [account.memory, account.reserved_memory]
      : [account.storage, account.reserved_storage];
  return roomFor(averageSize(detail) * config.num_replicas, used, limit);
}

/** The server's streams, or why they are unknown, as a clause. */
export function readStreams(
  info: JetStreamInfo | undefined,
): Stream[] | string {
  if (info?.streams === undefined)
    return 'a server did not list them within 3 s and 1 MiB, which fits about 500 streams';
  const accounts = info.account_details ?? [];
  if (info.streams > 0 && accounts.length < (info.total ?? 0))
    return 'a server has more accounts than fit in one response';
  return accounts.flatMap(account =>
    (account.stream_detail ?? []).map(detail => {
      const copies = detail.config?.num_replicas || 1;
      return {
        id: `${account.name} > ${detail.name}`,
        name: streamName(account.name, detail.name),
        copies,
        inMemory: detail.config?.storage === 'memory',
        hasMajority: hasMajority(detail, copies),
        streamRoom: streamRoom(detail),
        accountRoom: accountRoom(account, detail),
      };
    }),
  );
}

/** Where the server writes its streams. Empty if it has no file store; `undefined` if that is unknown. */
export function readDataDirectory(info?: JetStreamInfo): string | undefined {
  if (!info?.config) return undefined;
  const { max_storage: limit, store_dir: path = '' } = info.config;
  // A relative path depends on a working directory that no response shows.
  return limit !== 0 && path.startsWith('/') ? path : '';
}

/** Streams that take no writes, and why. */
export interface Fault {
  streams: Stream[];
  problem: MemberProblem;
}

/** A store that has reached the server's limit. */
export function findFullStore(
  { storage = 0, memory = 0, config }: JetStreamInfo,
  all: readonly Stream[],
): Fault | undefined {
  const store = [
    { inMemory: false, used: storage, limit: config?.max_storage ?? 0 },
    { inMemory: true, used: memory, limit: config?.max_memory ?? 0 },
  ].find(({ used, limit }) => limit > 0 && used >= limit);
  if (!store) return undefined;
  const setting = store.inMemory ? 'max_memory_store' : 'max_file_store';
  const streams = all.filter(it => it.inMemory === store.inMemory);
  return {
    streams,
    problem: {
      severity: 'critical',
      effect: 'writes-fail',
      message: `JetStream has reached ${setting}, so this server takes no writes${
        streams.length > 0 ? ` to ${listStreams(streams)}` : ''
      }.`,
      // A rolling restart stalls: the first new pod finds no stream leader, and fails the usual startup probe.
      fix: `Raise ${setting} within the size of the ${
        store.inMemory ? "container's memory limit" : 'volume'
      }, and reload the configuration. If the log shows that the reload fails, delete one pod after the other, without waiting for readiness. Then limit the streams with max_bytes or max_age.`,
    },
  };
}

/** Streams of which this server knows no leader, or which it leads without a majority. */
export function findLeaderless(all: readonly Stream[]): Fault | undefined {
  const streams = all.filter(it => !it.hasMajority);
  if (streams.length === 0) return undefined;
  return {
    streams,
    problem: {
      severity: 'warning',
      effect: 'writes-fail',
      message: `This server finds no leader with a majority for ${listStreams(streams)}. Without one, a stream takes no writes.`,
      fix: 'Bring back the servers that have its other copies. "nats stream info" lists them.',
    },
  };
}

const LIMITS = [
  {
    room: 'accountRoom',
    cause: 'the account has reached its JetStream limit',
    fix: "Delete messages, or raise the account's max_file or max_mem and reload the configuration.",
  },
  {
    room: 'streamRoom',
    cause:
      'max_msgs or max_bytes is reached, and the policy is to discard new ones',
    fix: 'Consume or delete messages, or raise that limit with "nats stream edit".',
  },
] as const;

/** Streams that reject new messages by their own limits, or their account's. */
export function findAtLimit(all: readonly Stream[]): MemberProblem | undefined {
  for (const level of ['none', 'little']) {
    const limit = LIMITS.find(({ room }) => all.some(it => it[room] === level));
    if (!limit) continue;
    const names = listStreams(all.filter(it => it[limit.room] === level));
    return {
      severity: 'warning',
      fix: limit.fix,
      ...(level === 'none'
        ? {
            effect: 'writes-fail',
            message: `New messages are rejected by ${names}: ${limit.cause}.`,
          }
        : {
            message: `A message of average size would exceed the limit of ${names}, and be rejected.`,
          }),
    };
  }
  return undefined;
}
