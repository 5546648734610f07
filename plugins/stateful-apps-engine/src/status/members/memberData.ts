import {
  listFirst,
  majorityOf,
  MemberData,
  MemberProblem,
  QuorumView,
} from '../../common';
import { MemberState } from './memberStates';

type Members = { states: readonly MemberState[] } | undefined;

/** A part of the data, and the replicas that have reported a copy of it. */
export interface HeldData extends MemberData {
  holders: MemberState[];
}

/** The members' problems with this effect, each with its pod. */
export function problemsWith(
  members: Members,
  effect: MemberProblem['effect'],
): Array<MemberProblem & { pod: string }> {
  return (members?.states ?? []).flatMap(({ slot, report }) =>
    (report?.problems ?? [])
      .filter(it => it.effect === effect)
      .map(it => ({ ...it, pod: slot.name })),
  );
}

/** The data that not every member has on disk, fewest copies first. */
export function dataWithFewCopies(members: Members): HeldData[] {
  const byName = new Map<string, HeldData>();
  for (const state of members?.states ?? []) {
    for (const data of state.report?.fewCopies ?? []) {
      // Single copies on two members are different data, even under one name.
      const key = `${data.name} ${data.copies > 1 ? '' : state.slot.name}`;
      const held = byName.get(key) ?? { ...data, holders: [] };
      if (!held.holders.includes(state)) held.holders.push(state);
      byName.set(key, held);
    }
  }
  // A member lists its data in any order, which must not change a status.
  return [...byName.values()].sort(
    (a, b) => a.copies - b.copies || (a.name < b.name ? -1 : 1),
  );
}

/** Names at most three. */
export function nameData(data: readonly MemberData[]): string {
  return listFirst(data.map(it => it.name));
}

/** Lowers a quorum's failure tolerance to that of the weakest part of the data. */
export function limitTolerance<T extends QuorumView>(
  quorum: T,
  members: Members,
  isUp: (state: MemberState) => boolean,
): T {
  const { canLose, aliveVoters = 0, needed = 0, voters } = quorum;
  if (canLose === undefined || aliveVoters < needed) return quorum;
  const counted = `${aliveVoters} of ${voters} voters are alive.`;
  if (problemsWith(members, 'writes-fail').length > 0)
    return { ...quorum, canLose: 0, sentence: counted };
  if (problemsWith(members, 'unchecked').length > 0)
    return { ...quorum, sentence: counted };
  const behind = new Set(
    problemsWith(members, 'catching-up').map(it => it.pod),
  );
  const spareOf = ({ holders, copies }: HeldData) =>
    Math.max(holders.filter(isUp).length - majorityOf(copies), 0);
  const data = dataWithFewCopies(members);
  const spare = Math.min(canLose, ...data.map(spareOf));
  if (behind.size > 0) {
    const left = Math.max(spare - behind.size, 0);
    return { ...quorum, canLose: left, sentence: counted };
  }
  if (spare === canLose) return quorum;
  const names = nameData(data.filter(it => spareOf(it) === spare));
  const failures =
    spare === 0 ? 'One server failure' : `${spare + 1} server failures`;
  return {
    ...quorum,
    canLose: spare,
    sentence: `${counted} ${failures} can stop writes to ${names}.`,
  };
}

/** What stopping some replicas does to the data that has few copies. */
export interface StoppedData {
  /** Says which data is lost, because every copy is in the memory of a stopped pod. */
  lost?: string;
  /** Says which data has no copy on a replica that returns with its volumes. */
  stranded?: string;
  /** Says which data takes no writes meanwhile. */
  paused?: string;
  /** Says which other data loses a copy. */
  weakened?: string;
}

/**
 * @param atOnce - How many of these replicas are down at the same time.
 * @param gone - Those of them that do not return with their volumes.
 */
export function describeStoppedData(
  members: Members,
  ordinals: readonly number[],
  atOnce: number,
  gone: readonly number[] = [],
): StoppedData {
  const found: Record<keyof StoppedData, HeldData[]> = {
    lost: [],
    stranded: [],
    paused: [],
    weakened: [],
  };
  for (const data of dataWithFewCopies(members)) {
    const { holders, copies, inMemory } = data;
    const stopped = holders.filter(it => ordinals.includes(it.slot.ordinal));
    if (stopped.length === 0) continue;
    const left = holders.length - Math.min(stopped.length, Math.max(atOnce, 1));
    if (inMemory && left === 0) found.lost.push(data);
    else if (holders.every(it => gone.includes(it.slot.ordinal)))
      found.stranded.push(data);
    else if (left < majorityOf(copies)) found.paused.push(data);
    else if (inMemory) found.weakened.push(data);
  }
  const say = (kind: keyof StoppedData, words: (names: string) => string) =>
    found[kind].length > 0 ? words(nameData(found[kind])) : undefined;
  return {
    lost: say(
      'lost',
      it => `The data of ${it} is only in memory, and is lost.`,
    ),
    stranded: say(
      'stranded',
      it =>
        `No remaining server has a copy of ${it}. That data is unavailable until its server returns with its volume, and is lost if the volume is.`,
    ),
    paused: say(
      'paused',
      it =>
        `Too few copies of ${it} stay up, so writes to that data stop meanwhile.`,
    ),
    weakened: say(
      'weakened',
      it =>
        `The data of ${it} is only in memory, so a new pod must copy it from the others.`,
    ),
  };
}
