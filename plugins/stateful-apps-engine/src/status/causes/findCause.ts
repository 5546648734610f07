import { CauseSighting, Evidence, listFirst, NextStep } from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { serverContainer, timeSince } from '../contextQueries';
import { evidence } from '../evidence';
import { logsCommand, operatorStep } from '../nextStep';
import { EXPECTED_DURATIONS } from '../thresholds';
import { identityVolumes, locateData } from '../volumes/dataLocation';
import { CAUSE_CODES, CauseCode, CAUSES, matchCause } from './CAUSES';
import { causesInProbes } from './sightings';

/** The cause of a replica's failure. */
export interface FoundCause {
  code: CauseCode;
  slot: IdentitySlot;
  evidence: Evidence;
  /** Prints the log that revealed it. */
  command?: string;
}

/** A lasting fault is reported again, and its log read again, within this time. */
const CURRENT_MS = 75_000;

/** Only a leader logs some faults, so a cause counts for the whole outage. */
function isCurrent(context: AssessContext, at: string | undefined): boolean {
  const outageMs = timeSince(
    context,
    context.inputs.outageClock?.outage?.since,
  );
  return (timeSince(context, at) ?? Infinity) <= CURRENT_MS + (outageMs ?? 0);
}

/** Until the other servers have had time to join, a faultless one is alone too. */
function haveAllSettled(context: AssessContext, at: string): boolean {
  return context.slots.every(slot => {
    const { startedAt = '' } = serverContainer(context, slot) ?? {};
    return !(
      Date.parse(at) - Date.parse(startedAt) <
      EXPECTED_DURATIONS.forming
    );
  });
}

/** Whether a sighting describes the replica's running containers. */
function appliesNow(
  context: AssessContext,
  slot: IdentitySlot,
  { code, source, podUid, peerUid, container, at }: CauseSighting,
): boolean {
  const { uid, containers } = slot.pod!;
  const { isExitOnly, isAtFault } = CAUSES[code as CauseCode];
  if (source === 'exit-log' || isExitOnly) return false;
  const isOwn = podUid === uid;
  const { startedAt = '' } =
    (isOwn && containers.find(({ name }) => name === container)) ||
    (serverContainer(context, slot) ?? {});
  if (Date.parse(at) < Date.parse(startedAt)) return false;
  if (!isAtFault) return isOwn && isCurrent(context, at);
  const probe = context.inputs.probes.get(uid);
  return (
    (isOwn || peerUid === uid) &&
    probe?.kind === 'consul' &&
    haveAllSettled(context, probe.at) &&
    isAtFault(probe, context.set.replicas)
  );
}

const BURST_MS = 5_000;

/**
 * A server that resumes after a hang accepts all connections that were waiting,
 * and rejects probes for a moment. A real limit lasts, or affects several servers.
 */
function isBurst(
  { code, podUid, at, since = at }: CauseSighting,
  all: readonly CauseSighting[],
): boolean {
  return (
    CAUSES[code as CauseCode].blocksProbes === true &&
    Date.parse(at) - Date.parse(since) < BURST_MS &&
    all.every(it => it.code !== code || it.podUid === podUid)
  );
}

function fromSighting(
  context: AssessContext,
  slot: IdentitySlot,
  { code, source, podUid, container, at }: CauseSighting,
): FoundCause {
  const { name } =
    context.inputs.pods.find(({ uid }) => uid === podUid) ?? slot;
  const field = source === 'probe' ? 'probe' : `log of container ${container}`;
  const previous = source === 'exit-log';
  return {
    code: code as CauseCode,
    slot,
    evidence: evidence(`Pod/${name}`, field, `reports ${code}`, at),
    ...(source !== 'probe' && {
      command: logsCommand(context, name, { container, previous }),
    }),
  };
}

/** Events of probes and hooks quote what the app printed. */
function fromEvents(context: AssessContext, slot: IdentitySlot): FoundCause[] {
  return context.inputs.events.flatMap(event => {
    const { involved, type, message, lastTimestamp: at } = event;
    if (type !== 'Warning' || involved.uid !== slot.pod?.uid) return [];
    const code = matchCause(message, context.set.app.kind);
    if (!code || CAUSES[code].isExitOnly || !isCurrent(context, at)) return [];
    const fact = `reports ${code}`;
    return {
      code,
      slot,
      evidence: evidence(`Event/${event.name}`, 'message', fact, at),
    };
  });
}

function firstOf(found: readonly FoundCause[]): FoundCause | undefined {
  const rank = ({ code }: FoundCause) => CAUSE_CODES.indexOf(code);
  return [...found].sort((a, b) => rank(a) - rank(b))[0];
}

/** What logs, events and probe errors reveal about a replica's running containers. */
export function findCause(
  context: AssessContext,
  slot: IdentitySlot,
): FoundCause | undefined {
  const { inputs } = context;
  if (!slot.pod) return undefined;
  const sightings = [...causesInProbes(inputs), ...(inputs.causes ?? [])];
  return firstOf([
    ...sightings
      .filter(it => appliesNow(context, slot, it) && !isBurst(it, sightings))
      .map(it => fromSighting(context, slot, it)),
    ...fromEvents(context, slot),
  ]);
}

/** What a container of the replica logged before it last exited. */
export function findExitCause(
  context: AssessContext,
  slot: IdentitySlot,
  container: string,
): FoundCause | undefined {
  return firstOf(
    (context.inputs.causes ?? [])
      .filter(
        it =>
          it.source === 'exit-log' &&
          it.podUid === slot.pod?.uid &&
          it.container === container,
      )
      .map(it => fromSighting(context, slot, it)),
  );
}

/** The volume with the replica's data or, if that is unknown, all its PVCs. */
function volumesOf(context: AssessContext, slot: IdentitySlot): string[] {
  const { data, volume } = locateData(context, slot);
  const volumes = data
    ? [volume]
    : identityVolumes(context, slot).volumes.filter(it => it.claimName);
  return volumes.flatMap(it => {
    if (!it) return [];
    return it.claimName
      ? `PVC ${it.claimName}`
      : `the ${it.source} volume ${it.name}`;
  });
}

/** The table's wording for one cause that several replicas may share. */
export function describeCause(
  context: AssessContext,
  found: readonly FoundCause[],
): { sentence: string; next: NextStep } {
  const [{ code, command }] = found;
  const { cause, remedy, namesVolume, isDataUnreadable } = CAUSES[code];
  const canResync =
    isDataUnreadable &&
    found.length === 1 &&
    context.set.claimTemplates.length > 0 &&
    [...context.inputs.probes.values()].some(
      it => it.kind === 'consul' && it.raft?.state === 'Leader',
    );
  const volumes = new Set(
    namesVolume ? found.flatMap(({ slot }) => volumesOf(context, slot)) : [],
  );
  return {
    sentence:
      volumes.size > 0
        ? `${cause} The data is on ${listFirst([...volumes])}.`
        : cause,
    next: operatorStep(
      remedy,
      command,
      canResync
        ? { repair: 'refresh-volume', ordinal: found[0].slot.ordinal }
        : undefined,
    ),
  };
}
