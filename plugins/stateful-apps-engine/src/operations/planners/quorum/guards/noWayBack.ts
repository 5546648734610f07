import { GuardResult, listNames, quote } from '../../../../common';
import { configurationFact } from '../../../../status/consul/evidence';
import { formerIdentity } from '../../../../status/consul/formerServers';
import { isReachable } from '../../../../status/consul/keepsData';
import {
  findLeftoverMembers,
  LeftoverMember,
} from '../../../../status/consul/leave';
import { RosterEntry } from '../../../../status/consul/RosterEntry';
import { IdentitySlot } from '../../../../status/context';
import { remainingCopies } from '../../../../status/losses/deletionCost';
import { rebindCommand } from '../../../../status/volumes/explainClaim';
import {
  discardDataCommand,
  emptyReplicasCommand,
  leaveCommand,
  releaseVolumeCommand,
  showPodsCommand,
} from '../../../facts/commands';
import { RepairFacts } from '../../../facts/RepairFacts';
import { isOnLostNode } from '../../../facts/serverState';
import { Guard } from '../../../judge/prechecks/Guard';

/**
 * Instructions for a voter outside the StatefulSet that may return. Only an
 * operator can know what happened to its disk.
 *
 * @param away - The voters that may return.
 * @returns an empty string if all of them belong to the StatefulSet.
 */
function forceLeaveHint(
  { context, survivors }: Pick<RepairFacts, 'context' | 'survivors'>,
  away: readonly RosterEntry[],
): string {
  const [survivor] = survivors;
  const stranger = away.find(
    entry => !entry.slot && !formerIdentity(context, entry),
  );
  if (!stranger || !survivor) return '';
  const { name } = stranger;
  const leave = leaveCommand(context.set, survivor.name, name);
  return ` Force-leave ${name} only after you have made sure that it is permanently off and its data is deleted: “${leave}”.`;
}

function namesOf(left: readonly LeftoverMember[]): string {
  return listNames(left.map(({ slot }) => slot.name));
}

/**
 * Instructions to bring back servers whose PVCs were deleted but whose volumes
 * were retained. That deletes any replacement PVC with a volume, so its server
 * must be known to be empty.
 *
 * @returns `undefined` if no volume was retained.
 */
function retainedVolumesHint(
  { context, newcomers }: Pick<RepairFacts, 'context' | 'newcomers'>,
  left: readonly LeftoverMember[],
): Pick<GuardResult, 'outcome' | 'sentence' | 'command'> | undefined {
  const found = left.filter(({ volume }) => volume);
  if (found.length === 0) return undefined;
  const ready = context.inputs.nodes.filter(node => node.ready === 'True');
  const bindable = found.filter(({ volume }) =>
    isReachable(context, volume, ready),
  );
  const kept = bindable.length > 0 ? bindable : found;
  const volumes = kept.flatMap(({ volume }) => volume ?? []);
  const [names, places] = [namesOf(kept), listNames(volumes)];
  const where = `The data of ${names} is still on ${places}: only the PVCs were deleted.`;
  const all = volumes.map(quote).join(' ');
  const last =
    remainingCopies(context, []).length > 0
      ? `Deleting the volumes destroys the writes that only they have. Only if the data is permanently unreadable, delete the volumes: “kubectl delete pv ${all}”.`
      : 'Do not delete the volumes: they may have the only copy of the data.';
  if (bindable.length === 0) {
    return {
      outcome: 'fail',
      sentence: `${where} The disks are on unreachable hosts. Bring a host back, so that its volume can be bound again. ${last}`,
      command: `kubectl get pv ${all}`,
    };
  }
  const bindWith = (commands: string[]) => ({
    outcome: 'fail' as const,
    sentence: `${where} Bind the volumes again with the command, instead of recovering without that data. ${last}`,
    command: commands.join(' && '),
  });
  // A PVC that still names its volume is no replacement: emptying it would delete that volume.
  const misbound = kept.flatMap(({ claim: name, volume }) => {
    const claim = context.claims.get(name);
    return claim && claim.volumeName === volume ? claim : [];
  });
  const rebinds = misbound.flatMap(it => rebindCommand(context, it) ?? []);
  if (rebinds.length > 0) return bindWith(rebinds);
  if (misbound.length > 0) {
    return {
      outcome: 'fail',
      sentence: `${where} The current PVCs still name these volumes, so check each claimRef before you delete anything. ${last}`,
      command: `kubectl get pv ${all} -o yaml`,
    };
  }
  // A PVC without a volume binds to the released volume immediately, and must
  // be kept.
  const replaced = kept.filter(
    ({ claim }) => context.claims.get(claim)?.volumeName,
  );
  const silent = namesOf(
    replaced.filter(({ slot }) => !newcomers.includes(slot.name)),
  );
  if (silent) {
    return {
      outcome: 'unknown',
      sentence: `${where} Binding the volumes again deletes the current PVCs, which must be verified as empty: get ${silent} to respond first.`,
      command: `kubectl get pv ${all}`,
    };
  }
  const discard = emptyReplicasCommand(
    context,
    replaced.map(({ slot }) => slot),
  );
  return bindWith([
    ...volumes.map(releaseVolumeCommand),
    ...(discard ? [discard] : []),
  ]);
}

export const noWayBackGuard: Guard = {
  name: 'NoWayBack',
  check({ consul, context, newcomers, survivors, stranded }) {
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
        away.map(({ name }) => name).join(' and ') || 'A missing server';
      const [its, it] = away.length > 1 ? ['their', 'them'] : ['its', 'it'];
      const slots = away.flatMap(
        ({ entry }) => entry.slot ?? formerIdentity(context, entry) ?? [],
      );
      const isStranded = (slot: IdentitySlot) =>
        survivors.length > 0 &&
        stranded.some(one => one.slot === slot && !one.isConfirmed);
      const local = listNames(slots.filter(isStranded).map(one => one.name));
      const giveUp = local
        ? ` The data of ${local} is on node-local volumes. Once each host is confirmed permanently off, this repair gives up that data.`
        : '';
      const others = slots.filter(slot => !isStranded(slot));
      const held = listNames(
        others.flatMap(({ pod }) =>
          pod && isOnLostNode(context, pod) ? [pod.name] : [],
        ),
      );
      const release = held
        ? ` Once the host is confirmed permanently off, you can force-delete ${held}, and the PVC may be usable on another node.`
        : '';
      const claims = listNames(left.map(({ claim }) => claim));
      const moved = claims
        ? ` The pod template moved the data directory away from its location on ${claims}: correct the template.`
        : '';
      const discard = discardDataCommand(context, others, left);
      const last = discard
        ? ` Deleting ${its} data destroys the writes that no other server has. Only if ${its} data is permanently unreadable, delete it: “${discard}”.`
        : '';
      const keep =
        remainingCopies(context, slots).length === 0
          ? ` Keep ${its} data: no responding server has a copy.`
          : '';
      const leave = forceLeaveHint({ context, survivors }, entries);
      return {
        outcome: 'fail',
        sentence: `${names} may return with ${its} data. Bring ${it} back instead of recovering without ${it}.${moved}${giveUp}${release}${last}${keep}${leave}`,
        ...found,
      };
    }
    const unknown = serverStatuses.filter(({ fate }) => fate === 'unknown');
    if (unknown.length > 0) {
      return {
        outcome: 'unknown',
        sentence: `The state of ${unknown.map(({ name }) => name).join(' and ')} is unknown. Check the pods and their nodes first.`,
        ...found,
      };
    }
    return {
      outcome: 'pass',
      sentence: 'The missing servers and their data are gone.',
      ...found,
    };
  },
};
