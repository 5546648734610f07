import {
  execCommand,
  quote,
  RECOVERY_GUIDE_URL,
  serverRequestCommand,
} from '../../../../common';
import { isReadReplica } from '../../../../status/consul/outsideServers';
import { hasHiddenLog } from '../../../../status/consul/serverView';
import { evidence } from '../../../../status/evidence';
import { remainingCopies } from '../../../../status/losses/deletionCost';
import {
  discardDataCommand,
  showStatefulSetCommand,
} from '../../../facts/commands';
import { RepairFacts } from '../../../facts/RepairFacts';
import { Guard } from '../../../judge/prechecks/Guard';

/**
 * Refuses if a survivor was excluded by an earlier repair. Its log has
 * diverged, so its length cannot be compared.
 *
 * @returns `undefined` if no survivor was excluded.
 */
function previouslyExcludedLog({
  context,
  survivors,
}: RepairFacts): ReturnType<Guard['check']> {
  const { set, slots, inputs } = context;
  const found = survivors.find(({ nodeId }) =>
    inputs.leftOut?.includes(nodeId),
  );
  if (!found) return undefined;
  const { name, ordinal, nodeId, pin, askedAt } = found;
  const discard = discardDataCommand(
    context,
    slots.filter(slot => slot.ordinal === ordinal),
  );
  const how = discard ? `: “${discard}”` : '';
  const next =
    remainingCopies(context, [found]).length > 0
      ? `Save its data in case you need it later. Then stop it and delete its data, including the node-id file${how}.`
      : 'No responding server has another copy, so save its data and keep it. Bring back a server of the repaired cluster, or restore a backup.';
  return {
    outcome: 'fail',
    sentence: `${name} was excluded by an earlier repair, and its Raft log has diverged. ${next}`,
    evidence: [
      evidence(`Consul/${name}`, '/v1/agent/self NodeID', nodeId, askedAt),
    ],
    command: execCommand(set, name, `cat ${quote(`${pin.dataPath}/node-id`)}`),
  };
}

/** Before this version, `peers.json` has addresses and no IDs. */
const RAFT_PROTOCOL = 3;

/**
 * The command that shows the end of each server's log, which may be in a
 * snapshot. If a log is hidden, it shows the peers, which need no token.
 */
function showLogs({ context: { set, slots }, consul }: RepairFacts): string {
  const pods = slots.flatMap(({ pod, name }) => (pod ? [name] : []));
  if (consul.views.some(hasHiddenLog))
    return pods
      .map(pod => serverRequestCommand(set, pod, 'status/peers'))
      .join('; ');
  const info = execCommand(set, '$pod', 'consul info');
  return `for pod in ${pods.join(' ')}; do echo $pod; ${info} | grep last_; done`;
}

export const bestSurvivorGuard: Guard = {
  name: 'BestSurvivor',
  check(subject) {
    const { survivors, silent, rollout, context, hiddenLogRefusal } = subject;
    const facts = survivors.map(
      ({ name, lastTerm, lastIndex, askedAt, isLogHidden }) =>
        isLogHidden
          ? evidence(`Consul/${name}`, '/v1/status/peers', 'not empty', askedAt)
          : evidence(
              `Consul/${name}`,
              '/v1/agent/self Stats.raft',
              `last entry ${lastIndex} of term ${lastTerm}`,
              askedAt,
            ),
    );
    const found = { evidence: facts, command: showLogs(subject) };
    if (hiddenLogRefusal)
      return { outcome: 'fail', sentence: hiddenLogRefusal, ...found };
    if (silent.length > 0) {
      const rolloutHint = rollout.moving
        ? ' The rollout may be preventing startup: pause it first.'
        : '';
      return {
        outcome: 'unknown',
        sentence: `${silent.join(' and ')} ${
          silent.length > 1
            ? 'are running but do not report their Raft logs'
            : 'is running but does not report its Raft log'
        }. ${
          survivors.length > 0
            ? 'A silent server may have newer data: get it to respond, or stop it.'
            : 'A silent server may have the only copy of the data: do not stop it, and wait until it responds.'
        }${rolloutHint}`,
        ...found,
      };
    }
    const [best, ...others] = survivors;
    if (!best) {
      return {
        outcome: 'fail',
        sentence:
          'No remaining server has data. Restore a backup once a new cluster has formed.',
        ...found,
      };
    }
    if (isReadReplica(context, best.ordinal)) {
      return {
        outcome: 'fail',
        sentence: `${best.name} has the newest data and is a read replica, which cannot become the leader. Recover manually: ${RECOVERY_GUIDE_URL}`,
        ...found,
      };
    }
    const leftOut = previouslyExcludedLog(subject);
    if (leftOut) return leftOut;
    const older = survivors.find(
      ({ protocolVersion = RAFT_PROTOCOL }) =>
        protocolVersion !== RAFT_PROTOCOL,
    );
    if (older) {
      const { name, protocolVersion, askedAt } = older;
      const info = execCommand(context.set, name, 'consul info');
      return {
        outcome: 'fail',
        sentence: `${name} uses Raft protocol ${protocolVersion}, and cannot read the protocol ${RAFT_PROTOCOL} peers.json of this repair. Recover manually: ${RECOVERY_GUIDE_URL}`,
        evidence: [
          evidence(
            `Consul/${name}`,
            '/v1/agent/self Stats.raft.protocol_version',
            protocolVersion,
            askedAt,
          ),
        ],
        command: `${info} | grep protocol_version`,
      };
    }
    const leaving = survivors.find(({ ordinal }) =>
      context.slots.some(
        slot => slot.ordinal === ordinal && slot.role === 'condemned',
      ),
    );
    if (leaving) {
      return {
        outcome: 'fail',
        sentence: `${leaving.name} has data and is being removed, because spec.replicas is ${context.set.replicas}. Scale the StatefulSet back up to its number of pods first.`,
        ...found,
        command: showStatefulSetCommand(context.set),
      };
    }
    const identity = best.isLogHidden
      ? ' It has its recorded PVC. The first step checks its node-id file, before anything changes.'
      : '';
    return {
      outcome: 'pass',
      sentence:
        others.length > 0
          ? `${best.name} is at least as up to date as ${others.map(({ name }) => name).join(' and ')}.`
          : `${best.name} is the only server that has data.${identity}`,
      ...found,
    };
  },
};
