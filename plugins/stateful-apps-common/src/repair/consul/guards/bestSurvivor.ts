import { evidence } from '../../../assess/checks/check';
import { isReadReplica } from '../../../assess/consul/outsideServers';
import { execCommand, quote } from '../../../lib/shell';
import { discardDataCommand, showStatefulSetCommand } from '../../commands';
import { RepairFacts } from '../facts/RepairFacts';
import { Guard } from './Guard';

/**
 * The log of a server that an earlier repair left out, and that came back with
 * its data, has grown apart from that of the others: its length tells nothing.
 *
 * @returns `undefined` where no server that is left is such a one.
 * @internal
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
  const giveUp = discardDataCommand(
    context,
    slots.filter(slot => slot.ordinal === ordinal),
  );
  const how = giveUp ? `: “${giveUp}”` : '';
  return {
    outcome: 'fail',
    sentence: `${name} was left out by an earlier repair, and its log has grown apart from that of the others. Save its data, in case something is missing later; then end it, and delete them with the file node-id${how}.`,
    evidence: [
      evidence(`Consul/${name}`, '/v1/agent/self NodeID', nodeId, askedAt),
    ],
    command: execCommand(set, name, `cat ${quote(`${pin.dataPath}/node-id`)}`),
  };
}

/** Before it, `peers.json` has addresses and no ids. */
const RAFT_PROTOCOL = 3;

/** The lines that show the end of each server's log, which may lie in a snapshot. */
function showLogs({ set, slots }: RepairFacts['context']): string {
  const pods = slots.flatMap(({ pod, name }) => (pod ? [name] : []));
  const info = execCommand(set, '$pod', 'consul info');
  return `for pod in ${pods.join(
    ' ',
  )}; do echo $pod; ${info} | grep last_; done`;
}

/** @internal */
export const bestSurvivorGuard: Guard = {
  name: 'BestSurvivor',
  check(subject) {
    const { survivors, silent, rollout, context } = subject;
    const facts = survivors.map(({ name, lastTerm, lastIndex, askedAt }) =>
      evidence(
        `Consul/${name}`,
        '/v1/agent/self Stats.raft',
        `last entry ${lastIndex} of term ${lastTerm}`,
        askedAt,
      ),
    );
    const found = { evidence: facts, command: showLogs(context) };
    if (silent.length > 0) {
      const wayOn = rollout.moving
        ? ' The roll-out may keep it from starting: hold that first.'
        : '';
      return {
        outcome: 'unknown',
        sentence: `${silent.join(' and ')} runs and does not tell its log. ${
          survivors.length > 0
            ? 'It may be further ahead: have it answer first, or end it.'
            : 'It may have the only data that are left: do not end it, and wait until it answers.'
        }${wayOn}`,
        ...found,
      };
    }
    const [best, ...others] = survivors;
    if (!best) {
      return {
        outcome: 'fail',
        sentence:
          'No server that is left has data. Restore a backup into the cluster that forms anew.',
        ...found,
      };
    }
    if (isReadReplica(context, best.ordinal)) {
      return {
        outcome: 'fail',
        sentence: `${best.name} has the newest data and is a read replica, which cannot become the leader. Follow Consul’s guide for a lost quorum.`,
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
        sentence: `${name} speaks version ${protocolVersion} of raft’s protocol, and would not read the peers.json of this repair, which is of version ${RAFT_PROTOCOL}. Follow Consul’s guide for a lost quorum.`,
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
        sentence: `${leaving.name} has data and is on its way out, as the StatefulSet asks for ${context.set.replicas} replicas. Ask for as many as there are pods first.`,
        ...found,
        command: showStatefulSetCommand(context.set),
      };
    }
    return {
      outcome: 'pass',
      sentence:
        others.length > 0
          ? `${best.name} is at least as far ahead as ${others
              .map(({ name }) => name)
              .join(' and ')}.`
          : `${best.name} is the only server that has data.`,
      ...found,
    };
  },
};
