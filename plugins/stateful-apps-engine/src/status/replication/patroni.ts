import {
  ContainerFacts,
  PatroniFacts,
  PodFacts,
  ReplicationClock,
  shellCommand,
} from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { isOpaque } from '../workload';

/** Pods report every ten seconds, each at its own moment. A replica is current if it has what the primary reported this long ago. */
export const REPORT_LAG_MS = 30_000;

/**
 * - `unconfirmed`: the primary has not been observed for long enough to compare them.
 * - `diverged`: on another timeline, ahead of the primary, or a second primary.
 * - `down`: its container does not run, so its annotation is outdated.
 */
export type Standing =
  | 'primary'
  | 'current'
  | 'unconfirmed'
  | 'catching-up'
  | 'stalled'
  | 'diverged'
  | 'without-primary'
  | 'cloning'
  | 'starting'
  | 'stopped'
  | 'unknown'
  | 'down';

export interface PatroniMember extends PatroniFacts {
  slot: IdentitySlot;
  standing: Standing;
  /** How long it has not been current. */
  forMs: number;
}

export interface PatroniFinding {
  /** In the order of the slots. */
  members: PatroniMember[];
  primary?: PatroniMember;
  isPaused: boolean;
  /** The clock for the next assessment. */
  clock: ReplicationClock;
}

function databaseContainer({
  containers,
  mounts,
  volumes,
}: PodFacts): ContainerFacts | undefined {
  const regular = containers.filter(it => !it.init);
  const hasData = ({ name }: ContainerFacts) =>
    mounts.some(
      it =>
        it.container === name &&
        !it.readOnly &&
        volumes.some(volume => volume.name === it.volume && volume.claimName),
    );
  return regular.find(hasData) ?? regular[0];
}

function readMember(
  { nodes, inputs }: AssessContext,
  slot: IdentitySlot,
): PatroniMember {
  const { pod } = slot;
  const container = pod && databaseContainer(pod);
  if (
    !pod ||
    pod.deletionTimestamp ||
    container?.state !== 'running' ||
    (nodes.get(pod.nodeName ?? '')?.ready ?? 'True') !== 'True'
  )
    return { slot, standing: 'down', forMs: 0 };
  const { state, position } = pod.patroni ?? {};
  // A restarted container inherits the annotation of its predecessor, until it reports.
  const { movedAt = 0 } = inputs.replicationClock?.members[pod.uid] ?? {};
  const hasReported =
    container.ready ||
    container.restartCount === 0 ||
    movedAt > Date.parse(container.startedAt ?? '');
  const isOutdated = state === 'running' && !hasReported;
  if (!state || isOutdated || (state === 'running' && position === undefined))
    return { slot, standing: 'unknown', forMs: 0 };
  return {
    ...pod.patroni,
    slot,
    standing: state === 'running' ? 'without-primary' : state,
    forMs: 0,
  };
}

/** The position that the primary had reported by a time. `undefined` if it was not observed yet. */
export function positionAt(
  { positions }: ReplicationClock,
  at: number,
): number | undefined {
  return positions.findLast(it => it.at <= at)?.position;
}

function nextPositions(
  { inputs, now }: AssessContext,
  { timeline, position = 0 }: PatroniMember,
): ReplicationClock['positions'] {
  const kept = (inputs.replicationClock?.positions ?? []).filter(
    it => it.timeline === timeline && it.position <= position,
  );
  if (kept.at(-1)?.position !== position)
    kept.push({ at: now, timeline, position });
  return kept.slice(
    Math.max(
      kept.findLastIndex(it => it.at <= now - REPORT_LAG_MS),
      0,
    ),
  );
}

function standingOf(
  member: PatroniMember,
  primary: PatroniMember,
  clock: ReplicationClock,
  now: number,
): Standing {
  if (member === primary) return 'primary';
  const { slot, role, timeline, position = 0, isStreaming } = member;
  const hasMoved =
    now - (clock.members[slot.pod!.uid].movedAt ?? -Infinity) <= REPORT_LAG_MS;
  const earlier = positionAt(clock, now - REPORT_LAG_MS);
  const isAhead =
    earlier !== undefined &&
    !hasMoved &&
    !isStreaming &&
    position > primary.position!;
  if (role === 'primary' || isAhead) return 'diverged';
  if (timeline === undefined) return hasMoved ? 'catching-up' : 'stalled';
  if (timeline !== (primary.timeline ?? timeline))
    return hasMoved && position < primary.position!
      ? 'catching-up'
      : 'diverged';
  if (isStreaming !== false) {
    if (position >= (earlier ?? clock.positions[0].position)) return 'current';
    if (earlier === undefined) return 'unconfirmed';
  }
  return hasMoved ? 'catching-up' : 'stalled';
}

function findPatroni(context: AssessContext): PatroniFinding {
  const { inputs, slots, now } = context;
  const before = inputs.replicationClock;
  const members = slots.map(slot => readMember(context, slot));
  const primary = members
    .filter(it => it.role === 'primary' && it.state === 'running')
    .sort((a, b) => (b.timeline ?? 0) - (a.timeline ?? 0))
    .at(0);
  const clock: ReplicationClock = {
    positions: primary ? nextPositions(context, primary) : [],
    members: {},
  };
  if (!primary && members.some(it => it.standing !== 'down'))
    clock.noPrimarySince = before?.noPrimarySince ?? now;
  for (const member of members.filter(it => it.standing !== 'down')) {
    const { slot, position, state, isStreaming } = member;
    const last = before?.members[slot.pod!.uid];
    const seen: ReplicationClock['members'][string] = {
      position,
      state,
      isStreaming,
      movedAt:
        (position ?? 0) > (last?.position ?? Infinity) ? now : last?.movedAt,
    };
    // Progress from before a disconnection is no sign of catching up.
    if (last?.isStreaming && !isStreaming) seen.movedAt = undefined;
    clock.members[slot.pod!.uid] = seen;
    if (primary && state === 'running')
      member.standing = standingOf(member, primary, clock, now);
    if (
      ['primary', 'current', 'catching-up', 'without-primary'].includes(
        member.standing,
      )
    )
      continue;
    // A server that fails alternates between states, so only progress gets new time.
    const hasAdvanced =
      state === 'running'
        ? last?.state !== state
        : state === 'starting' && last?.state === 'cloning';
    seen.since = hasAdvanced ? now : (last?.since ?? now);
    member.forMs = now - seen.since;
  }
  return { members, primary, isPaused: members.some(it => it.isPaused), clock };
}

const FINDINGS = new WeakMap<AssessContext, PatroniFinding>();

/**
 * Compares each pod's annotation with that of the primary.
 *
 * @returns `undefined` for another app, or if the primary can be in another StatefulSet.
 */
export function assessPatroni(
  context: AssessContext,
): PatroniFinding | undefined {
  const { set, inputs } = context;
  // New pods have no annotation yet, so an app stays Patroni until one is ready without it.
  const isPatroni =
    inputs.pods.some(it => it.patroni) ||
    (inputs.replicationClock &&
      !inputs.pods.some(
        it =>
          databaseContainer(it)?.ready &&
          context.now - Date.parse(it.creationTimestamp ?? '') >
            20 * REPORT_LAG_MS,
      ));
  if (!isPatroni || !isOpaque(set)) return undefined;
  const isSplit =
    'postgres-operator.crunchydata.com/cluster' in set.templateLabels ||
    inputs.pods.some(
      it => 'postgres-operator.crunchydata.com/role' in it.labels,
    ) ||
    inputs.siblings?.some(it => it.sharesPrimary);
  if (isSplit) return undefined;
  if (!FINDINGS.has(context)) FINDINGS.set(context, findPatroni(context));
  return FINDINGS.get(context);
}

/** The time until a replica stops being current, unless it reports progress; `Infinity` if none lags. */
export function catchUpLeftMs(context: AssessContext): number {
  const { positions = [], members = {} } = assessPatroni(context)?.clock ?? {};
  const least = Math.min(
    ...Object.values(members).map(it => it.position ?? Infinity),
  );
  const left = positions
    .filter(it => it.position > least)
    .map(it => it.at + REPORT_LAG_MS - context.now);
  return Math.min(...left.filter(ms => ms > 0));
}

/** Runs `patronictl` in a member's pod. It keeps its prompts, which show the members before they change anything. */
export function patronictl(
  { set }: AssessContext,
  { name, pod }: IdentitySlot,
  ...words: string[]
): string {
  const container = pod && databaseContainer(pod)?.name;
  return shellCommand`kubectl -n ${set.namespace} exec -it ${[name, ...(container ? ['-c', container] : [])]} -- patronictl ${words}`;
}
