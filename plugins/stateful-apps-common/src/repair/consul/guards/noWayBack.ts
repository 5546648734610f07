import { configurationFact } from '../../../assess/consul/configurationFact';
import { formerIdentity } from '../../../assess/consul/formerServers';
import { findLeftoverMembers } from '../../../assess/consul/leave';
import { listNames } from '../../../assess/listNames';
import { isOnLostNode } from '../../facts/isOnLostNode';
import { discardDataCommand } from '../../commands';
import { Guard } from './Guard';
import { forceLeaveHint } from '../../guards/haveLeave';
import { retainedVolumesHint } from '../../guards/keptVolumes';
import { showPodsCommand } from '../../guards/showPods';

/** @internal */
export const noWayBackGuard: Guard = {
  name: 'NoWayBack',
  check({ consul, context, newcomers, survivors }) {
    const serverStatuses = [...consul.voters.keys()].map(entry => ({
      entry,
      name: entry.name,
      nodeId: entry.nodeId,
      fate: consul.serverStatuses.get(entry) ?? 'unknown',
    }));
    const facts = serverStatuses.map(({ name, nodeId, fate }) =>
      configurationFact(
        context,
        consul,
        `voter ${name} (${nodeId}) is ${fate}`,
      ),
    );
    const found = {
      evidence: facts,
      command: showPodsCommand(context.set),
    };
    const away = serverStatuses.filter(({ fate }) => fate === 'away');
    const entries = away.map(({ entry }) => entry);
    const left = findLeftoverMembers(context, entries);
    const kept = retainedVolumesHint({ context, newcomers }, left);
    if (kept) return { ...found, ...kept };
    if (consul.canReturn || away.length > 0) {
      const names =
        away.map(({ name }) => name).join(' and ') ||
        'A server that is missing';
      const [its, it] = away.length > 1 ? ['their', 'them'] : ['its', 'it'];
      const slots = away.flatMap(
        ({ entry }) => entry.slot ?? formerIdentity(context, entry) ?? [],
      );
      const held = listNames(
        slots.flatMap(({ pod }) =>
          pod && isOnLostNode(context, pod) ? [pod.name] : [],
        ),
      );
      const release = held
        ? ` Once its machine is known to be off for good, ${held} can be let go from a lost node, and a claim may be had elsewhere.`
        : '';
      const claims = listNames(left.map(({ claim }) => claim));
      const moved = claims
        ? ` The pod template no longer has the data directory where it was, on ${claims}: correct it.`
        : '';
      const giveUp = discardDataCommand(context, slots, left);
      const last = giveUp
        ? ` Only if ${its} data can never be read again, give them up for good: “${giveUp}”.`
        : '';
      const leave = forceLeaveHint({ context, survivors }, entries);
      return {
        outcome: 'fail',
        sentence: `${names} may come back with ${its} data. Bring ${it} back rather than go on without ${it}.${moved}${release}${last}${leave}`,
        ...found,
      };
    }
    const unknown = serverStatuses.filter(({ fate }) => fate === 'unknown');
    if (unknown.length > 0) {
      return {
        outcome: 'unknown',
        sentence: `Nobody can tell what has become of ${unknown
          .map(({ name }) => name)
          .join(' and ')}. Look at its pod and its node first.`,
        ...found,
      };
    }
    return {
      outcome: 'pass',
      sentence: 'The servers that are missing are gone, and so are their data.',
      ...found,
    };
  },
};
