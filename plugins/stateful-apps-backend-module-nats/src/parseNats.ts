import {
  ListedMember,
  MemberHttpResponse,
  MemberProblem,
  MemberReplica,
  MemberReport,
} from '@stateful-apps/backstage-plugin-common';
import {
  findAtLimit,
  findFullStore,
  findLeaderless,
  JetStreamInfo,
  listStreams,
  readDataDirectory,
  readStreams,
  shorten,
  Stream,
  streamName,
} from './streams';

export const PATHS = {
  raft: '/raftz?group=_meta_',
  health: '/healthz?details=true',
  streams: '/jsz?accounts=true&streams=true&config=true',
};

/** The metadata group in `/raftz`. */
interface RaftGroup {
  id: string;
  state: string;
  size: number;
  observer?: boolean;
  leader?: string;
  committed: number;
  applied: number;
  peers?: Record<string, { name: string; last_seen?: string }>;
}

interface Health {
  status?: string;
  error?: string;
  errors?: Array<{ error?: string }>;
}

function readJson<T>(response: MemberHttpResponse | undefined): T | undefined {
  try {
    return JSON.parse(response?.body ?? '') ?? undefined;
  } catch {
    return undefined;
  }
}

/** The errors of `/healthz`; `undefined` if it gave no result. */
function readErrors(response?: MemberHttpResponse): string[] | undefined {
  const { status, error, errors } = readJson<Health>(response) ?? {};
  if (!status) return undefined;
  if (status === 'ok') return [];
  return (errors ?? [{ error }]).map(it => it.error ?? status);
}

/** An error that concerns one account, and not the server. */
const ABOUT_DATA = /^JetStream (?:stream|consumer|account|can not lookup)\b/;
const ABOUT_STREAM = /^JetStream (?:stream|consumer) '(.+?) > (\S+?)(?:' | > )/;
const ABOUT_ACCOUNT = /^JetStream (?:can not lookup )?account (["'])(.*?)\1/;

/** A Go duration below ten seconds, after which NATS counts a peer as lost. */
const RECENT = /^(?:[\d.]+[mµn]s|\d(?:\.\d+)?s)$/;

function readMembers({ id, state, peers = {} }: RaftGroup): ListedMember[] {
  // Only the leader hears from every peer.
  const others = Object.entries(peers).map(([peer, { last_seen: age }]) => ({
    id: peer,
    ...(state === 'LEADER' && { connected: RECENT.test(age ?? '') }),
  }));
  return [{ id }, ...others];
}

/** Whether the group spans StatefulSets, as in a supercluster. The servers of one differ only in one number. */
function spansClusters({ peers = {} }: RaftGroup): boolean {
  const names = Object.values(peers).flatMap(({ name }) => name || []);
  if (new Set(names.map(it => it.replace(/\d+/g, '0'))).size > 1) return true;
  const [first = [], ...others] = names.map(it => it.match(/\d+/g) ?? []);
  const differing = first.filter((number, index) =>
    others.some(it => it[index] !== number),
  );
  return differing.length > 1;
}

function notApplicable(message: string): MemberReport {
  return {
    role: 'unknown',
    problems: [{ severity: 'warning', effect: 'unchecked', message }],
  };
}

/** The streams in errors of `/healthz`, except those whose fault explains the error. */
function streamsIn(errors: readonly string[], except: readonly Stream[]) {
  return errors.flatMap(error => {
    const [, account, stream] = ABOUT_STREAM.exec(error) ?? [];
    const isNews =
      stream && !except.some(({ id }) => id === `${account} > ${stream}`);
    return isNews ? { name: streamName(account, stream) } : [];
  });
}

/** `/jsz` does not list the streams of an account that the server cannot load. */
function findMissingAccount(
  errors: readonly string[],
): MemberProblem | undefined {
  const [account] = errors
    .flatMap(it => ABOUT_ACCOUNT.exec(it)?.[2] ?? [])
    .sort();
  if (account === undefined) return undefined;
  return {
    severity: 'warning',
    effect: 'writes-fail',
    message: `This server cannot load account ${shorten(account)}, so it takes no writes to that account's streams.`,
    fix: 'Restore the account in the configuration or the resolver. If this status stays, delete one pod after the other, without waiting for readiness.',
  };
}

/** Only the first problem names streams, which keeps a report at three names. */
function findProblems(
  info: JetStreamInfo,
  streams: readonly Stream[],
  errors: readonly string[],
): MemberProblem[] {
  const faults = [findFullStore(info, streams), findLeaderless(streams)];
  const faulty = faults.flatMap(it => it?.streams ?? []);
  const isWriteError = (error: string) => error.includes(' write error: ');
  const unwritable = streamsIn(errors.filter(isWriteError), faulty);
  const fault: MemberProblem | undefined =
    faults.find(Boolean)?.problem ??
    (unwritable.length > 0
      ? {
          severity: 'critical',
          effect: 'writes-fail',
          message: `This server cannot write to ${listStreams(unwritable)}.`,
          fix: 'Check its log and its volume. Restart it after the fix.',
        }
      : (findMissingAccount(errors) ?? findAtLimit(streams)));
  const behind = streamsIn(
    errors.filter(it => !isWriteError(it)),
    faulty,
  );
  if (behind.length === 0) return fault ? [fault] : [];
  const message = `This server has not caught up on ${fault ? 'some streams' : listStreams(behind)}.`;
  return [
    ...(fault ? [fault] : []),
    { severity: 'warning', effect: 'catching-up', message },
  ];
}

function roleOf({ state, observer, leader }: RaftGroup): MemberReport['role'] {
  if (state === 'LEADER') return 'leader';
  if (!leader) return 'electing';
  return observer ? 'learner' : 'follower';
}

/** Reads one server's `/raftz`, `/healthz` and `/jsz`. */
export function parseNats(
  responses: ReadonlyMap<string, MemberHttpResponse>,
  replica?: MemberReplica,
): MemberReport {
  const info = readJson<JetStreamInfo>(responses.get(PATHS.streams));
  return {
    ...readMember(responses, info, replica?.pod),
    dataDirectory: readDataDirectory(info),
  };
}

function readMember(
  responses: ReadonlyMap<string, MemberHttpResponse>,
  info: JetStreamInfo | undefined,
  pod: string | undefined,
): MemberReport {
  const raft = responses.get(PATHS.raft);
  const errors = readErrors(responses.get(PATHS.health));
  const group = Object.values(
    readJson<Record<string, { _meta_?: RaftGroup } | null>>(raft) ?? {},
  ).find(it => it?._meta_)?._meta_;
  if (!group) {
    // A server that is starting, or whose JetStream has failed, has no group either.
    return raft?.status === 404 && errors?.length === 0
      ? notApplicable(
          'Member health requires clustered JetStream, and a NATS release that has /raftz.',
        )
      : { role: 'unknown', problems: [] };
  }
  if (spansClusters(group)) {
    return notApplicable(
      "Member health is not checked, because the servers' names show that JetStream spans several clusters.",
    );
  }
  const found = readStreams(info);
  const streams = typeof found === 'string' ? [] : found;
  const members = readMembers(group);
  const hasLeader = Boolean(group.leader);
  // Without the metadata quorum, the status has the cause already.
  const problems = hasLeader
    ? findProblems(info ?? {}, streams, errors ?? [])
    : [];
  if (typeof found === 'string') {
    const message = `The streams are not checked, because ${found}.`;
    problems.push({ severity: 'warning', effect: 'unchecked', message });
  }
  return {
    id: group.id,
    role: roleOf(group),
    hasLeader,
    // A fault of one stream must not cost the server its vote, which would refuse a restart.
    serving: errors?.every(it => ABOUT_DATA.test(it)),
    committed: group.committed,
    applied: group.applied,
    members,
    // A new server expects its configured peers before it knows their IDs.
    membersComplete: members.length === group.size,
    ...(typeof found !== 'string' && {
      fewCopies: streams
        .filter(it => it.copies < Math.max(group.size, 3) || it.inMemory)
        .map(({ name, copies, inMemory }) => ({ name, copies, inMemory })),
    }),
    problems,
  };
}
