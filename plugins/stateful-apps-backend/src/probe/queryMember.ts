import {
  AppEndpoint,
  MemberParser,
} from '@stateful-apps/backstage-plugin-common';
import {
  ProbeError,
  ProviderProbe,
} from '@stateful-apps/backstage-plugin-common/internal';
import { parseMemberAnswers } from '@stateful-apps/engine/probe';
import { withDeadline } from '../lib/async';
import { systemClock } from '../lib/clock';
import { ProbeTarget } from './probeTargets';

type Answer = { status: number; body: Uint8Array | string } | ProbeError;

/** A port that drops packets must not hold back the report of an outage. */
const LEADERLESS_WAIT_MS = 500;

/** Requests what a provider needs from one member, and returns the provider's report. */
export async function queryMember(
  parser: MemberParser,
  { pod, endpoint: { memberList } }: Pick<ProbeTarget, 'pod' | 'endpoint'>,
  request: (where: Partial<AppEndpoint> & { path: string }) => Promise<Answer>,
): Promise<Pick<ProviderProbe, 'report' | 'errors'>> {
  const replica = { pod, ordinal: Number(pod.split('-').at(-1)) };
  const answers = new Map(
    await Promise.all(
      parser.paths.map(async path => [path, await request({ path })] as const),
    ),
  );
  const result = parseMemberAnswers(parser, answers, replica);
  const { role, hasLeader, membersComplete } = result.report ?? {};
  // While there is a leader, only its list counts.
  const isListUsed = role === 'leader' || hasLeader === false;
  if (!memberList || membersComplete || !isListUsed) return result;
  const pending = request(memberList);
  const list = await (role === 'leader'
    ? pending
    : withDeadline(systemClock, LEADERLESS_WAIT_MS, pending).catch(
        () => undefined,
      ));
  // The port may admit only peers, which says nothing about the member's health.
  if (!list || 'kind' in list || list.status !== 200) return result;
  return parseMemberAnswers(
    parser,
    answers.set(memberList.path, list),
    replica,
  );
}
