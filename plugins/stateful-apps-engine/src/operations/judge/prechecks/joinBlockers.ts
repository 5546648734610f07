import { shellCommand } from '../../../common';
import { leavesGracefully } from '../../../forecast/replicaFacts';
import {
  knownCertificate,
  renewalStep,
} from '../../../status/consul/certificates';
import {
  joinFix,
  JoinTarget,
  joinTargets,
} from '../../../status/consul/joinTargets';
import { keepsRaftData } from '../../../status/consul/keepsData';
import { AssessContext, IdentitySlot } from '../../../status/context';
import { identityAt, isLive } from '../../../status/contextQueries';
import { evidence } from '../../../status/evidence';
import { observeAgent } from '../../../status/observed/observeAgent';
import {
  claimedDirectory,
  identityVolumes,
  locateData,
} from '../../../status/volumes/dataLocation';
import { showStatefulSetCommand } from '../../facts/commands';
import { JudgedApp, Round } from '../Round';
import { Blocker, nextRevision, startFactsOf } from './startBlockers';

/** Whether the current template gives the next pod another data directory than its predecessor had. */
function isDataMoved(context: AssessContext, round: Round, slot: IdentitySlot) {
  const { set } = context;
  const { pod, name, ordinal } = slot;
  const next = round.revision ?? nextRevision(set, ordinal);
  if (!pod || pod.revision === next || next !== set.status.updateRevision) {
    return false;
  }
  const { data } = locateData(context, slot);
  const before = data && claimedDirectory(pod, data);
  if (!before || !set.app.data) return false;
  const after = claimedDirectory(
    identityVolumes(context, { name, ordinal, role: 'replica' }),
    set.app.data,
  );
  return after?.claim !== before.claim || after.path !== before.path;
}

function startsEmpty(context: AssessContext, round: Round, slot: IdentitySlot) {
  const { claimName = '' } = locateData(context, slot).volume ?? {};
  if (round.keptClaims.includes(claimName)) return false;
  return (
    !slot.pod ||
    round.deletedClaims.includes(claimName) ||
    !keepsRaftData(context, slot, undefined, 'pod') ||
    isDataMoved(context, round, slot)
  );
}

/** Whether the cluster has a server other than this replica, which the new pod must join. */
function hasPeers({ context, consul }: JudgedApp, { ordinal }: IdentitySlot) {
  return (
    context.slots.some(it => it.role === 'replica' && it.ordinal !== ordinal) ||
    [...(consul?.voters.keys() ?? [])].some(
      ({ slot }) => slot?.ordinal !== ordinal,
    )
  );
}

/**
 * Why a round's empty servers would form clusters of their own. That does harm
 * even if the replaced server is already down.
 */
export function findSplit(app: JudgedApp, round: Round): Blocker | undefined {
  const { context } = app;
  const { set } = context;
  if (set.app.kind !== 'consul' || round.isInPlace) return undefined;
  const command = showStatefulSetCommand(set);
  const object = `StatefulSet/${set.name}`;
  const empty = round.started.filter(it => startsEmpty(context, round, it));
  const joins = (slot: IdentitySlot) =>
    hasPeers(app, slot) || round.started.length > 1;
  const moved = empty.find(
    slot => !joins(slot) && isDataMoved(context, round, slot),
  );
  if (moved) {
    return {
      sentence: `The pod template has moved the data directory, so ${moved.name} would start as an empty cluster. Correct the template first.`,
      evidence: [evidence(object, 'data-dir', set.app.data?.path)],
      command,
    };
  }
  const alone = empty.find(joins);
  // A rollback restores a template whose settings are not read.
  if (!alone || set.app.bootstrapExpect !== 1 || round.revision) {
    return undefined;
  }
  const servers = Math.max(round.replicas ?? set.replicas, 2);
  return {
    sentence: `bootstrap-expect is 1, so ${alone.name} would elect itself and form a separate, empty cluster. Set bootstrap-expect to ${servers} and restart the existing servers first; servers with data do not wait for that number.`,
    evidence: [evidence(object, 'bootstrap-expect', 1)],
    command,
  };
}

/** The Consul servers of a round that must join a running cluster without their data. */
export function joiningEmpty(app: JudgedApp, round: Round): IdentitySlot[] {
  if (app.context.set.app.kind !== 'consul' || round.isInPlace) return [];
  return round.started.filter(
    slot => hasPeers(app, slot) && startsEmpty(app.context, round, slot),
  );
}

/**
 * The settings that only a server without data reads, and that cannot be
 * checked.
 */
export function unreadJoinSettings(app: JudgedApp, round: Round): string[] {
  const { context } = app;
  const { bootstrapExpect, settings, consul } = context.set.app;
  if (joiningEmpty(app, round).length === 0) return [];
  return [
    bootstrapExpect === undefined &&
      consul?.unread.length !== 0 &&
      'Whether bootstrap-expect is 1, so that an empty server would form a separate cluster: its configuration cannot be read.',
    settings.some(({ name, value }) => name === 'encrypt' && value === 'set') &&
      !startFactsOf(context, round)?.gossipKey &&
      'Whether the configured gossip key is still in the keyring. After a key rotation, an empty server cannot join with the old key.',
  ].flatMap(sentence => sentence || []);
}

/** A replaced server needs about this long to connect to the others. */
const JOIN_MS = 60_000;

/**
 * Running servers keep their connections after their certificate expires, but
 * no new one can be opened.
 */
export function findExpiredCertificate(
  context: AssessContext,
): Blocker | undefined {
  const certificate = knownCertificate(context);
  if (!certificate) return undefined;
  const { expiresAt, isExpired } = certificate;
  if (Date.parse(expiresAt) > context.now + JOIN_MS) return undefined;
  const { sentence, command } = renewalStep(context, certificate);
  return {
    sentence: `The server certificate ${isExpired ? 'expired' : 'expires'} at ${expiresAt}, so a new server could not connect to the others. ${sentence}`,
    evidence: certificate.evidence,
    command,
  };
}

function otherDatacenter(
  { context, consul }: JudgedApp,
  round: Round,
): Blocker | undefined {
  const { set, inputs } = context;
  const stated = inputs.statefulSet.app.settings.find(
    ({ name, source }) => name === 'datacenter' && source !== 'default',
  )?.value;
  const running = consul?.views.filter(({ probe }) => probe.datacenter) ?? [];
  const { updateRevision } = set.status;
  const isChanged =
    stated !== undefined &&
    /^[\w-]+$/.test(stated) &&
    !round.revision &&
    running.length > 0 &&
    round.started.some(
      it => nextRevision(set, it.ordinal) === updateRevision,
    ) &&
    running.every(
      ({ probe, slot }) =>
        slot.pod?.revision !== updateRevision &&
        probe.datacenter !== stated.toLowerCase(),
    );
  if (!isChanged) return undefined;
  const { datacenter } = running[0].probe;
  return {
    sentence: `The pod template sets the datacenter ${stated}, but the servers run in ${datacenter}, so a new server could not join them. Correct the template first.`,
    evidence: [evidence(`StatefulSet/${set.name}`, 'datacenter', stated)],
    command: showStatefulSetCommand(set),
  };
}

const MOST_SERVERS = 15;

/** The `retry-join` entries of a new pod. Empty if they are not known. */
function nextJoinTargets(context: AssessContext): JoinTarget[] {
  const { set, inputs } = context;
  // Names of replicas that are still to be added must not count as other hosts.
  const slots = Array.from({ length: MOST_SERVERS }, (_, index) =>
    identityAt(context, set.startOrdinal + index),
  );
  // The template shows only the first entry and a count. A server of an earlier
  // revision that reports the same has the full list.
  const stated = inputs.statefulSet.app.settings.find(
    ({ name }) => name === 'retry-join',
  );
  const alike = slots.find(
    slot =>
      stated && observeAgent(inputs, slot)?.config?.retryJoin === stated.value,
  );
  return joinTargets({ ...context, slots }, alike) ?? [];
}

/** A server remembers its peers' addresses, unless it has left or lost its data. */
function noJoinTarget(
  { context }: JudgedApp,
  round: Round,
  joining: readonly IdentitySlot[],
): Blocker | undefined {
  const { set, inputs } = context;
  const targets = round.revision ? [] : nextJoinTargets(context);
  const lacksService = isLive(context, 'services') && !inputs.service;
  const stranded = joining.find(
    slot =>
      (startsEmpty(context, round, slot) || leavesGracefully(set) === 'yes') &&
      targets.length > 0 &&
      targets.every(
        ({ type, pod }) =>
          (type === 'pod' && pod === slot.name) ||
          (lacksService && (type === 'pod' || type === 'service')),
      ),
  );
  if (!stranded) return undefined;
  const addresses = targets.map(({ address }) => address).join(', ');
  return {
    sentence: lacksService
      ? `Service ${set.serviceName} does not exist, so the names in retry-join do not resolve and ${stranded.name} could not join. Recreate the Service first.`
      : `retry-join names only ${stranded.name} itself, so its new pod could not find the other servers. ${joinFix(context)}`,
    evidence: [evidence(`StatefulSet/${set.name}`, 'retry-join', addresses)],
    command: lacksService
      ? shellCommand`kubectl -n ${set.namespace} get service ${set.serviceName}`
      : showStatefulSetCommand(set),
  };
}

/**
 * The first reason why a round's new Consul servers could not join the running
 * ones, which rely on connections from an earlier start.
 */
export function findJoinBlocker(
  app: JudgedApp,
  round: Round,
): Blocker | undefined {
  if (app.context.set.app.kind !== 'consul' || round.isInPlace) {
    return undefined;
  }
  const joining = round.started.filter(slot => hasPeers(app, slot));
  if (joining.length === 0) return undefined;
  return (
    findExpiredCertificate(app.context) ??
    otherDatacenter(app, round) ??
    noJoinTarget(app, round, joining)
  );
}
