import {
  MemberHttpResponse,
  MemberProblem,
  MemberReplica,
  MemberReport,
} from '@stateful-apps/backstage-plugin-common';
import {
  explainElection,
  isOutsider,
  RaftGroup,
  readMembers,
  roleOf,
  spansClusters,
} from './raftGroup';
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

/** From NATS 2.12, the votes of empty servers count only if all servers vote. */
const API_LEVEL_OF_2_12 = 2;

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
  const isSpanning = spansClusters(group, pod);
  // Renamed servers look like several clusters, and their voters are no replicas to count.
  if (!group.leader && (isSpanning || isOutsider(group)))
    return {
      role: 'electing',
      serving: false,
      problems: explainElection(group),
    };
  if (isSpanning) {
    return notApplicable(
      "Member health is not checked, because the servers' names show that JetStream spans several clusters.",
    );
  }
  const found = readStreams(info);
  const streams = typeof found === 'string' ? [] : found;
  const members = readMembers(group);
  const hasLeader = Boolean(group.leader);
  const problems = hasLeader
    ? findProblems(info ?? {}, streams, errors ?? [])
    : explainElection(group);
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
    defersToData: (info?.api?.level ?? 0) >= API_LEVEL_OF_2_12,
    ...(typeof found !== 'string' && {
      fewCopies: streams
        .filter(it => it.copies < Math.max(group.size, 3) || it.inMemory)
        .map(({ name, copies, inMemory }) => ({ name, copies, inMemory })),
    }),
    problems,
  };
}
