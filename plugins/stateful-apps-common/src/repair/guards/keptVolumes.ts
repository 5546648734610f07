import { isReachable } from '../../assess/consul/keepsData';
import { LeftoverMember } from '../../assess/consul/leave';
import { listNames } from '../../assess/listNames';
import { GuardResult } from '../../model';
import { quote } from '../../lib/shell';
import { RepairFacts } from '../facts/RepairFacts';
import { releaseVolumeCommand } from './freeVolume';
import { discardDataCommand } from '../commands';

function namesOf(left: readonly LeftoverMember[]): string {
  return listNames(left.map(({ slot }) => slot.name));
}

/**
 * How a person brings servers back whose claims were deleted and whose volumes
 * were kept. What has a volume in their place by now goes for it, and so has to
 * be known to be empty.
 *
 * @returns `undefined` where no volume was kept.
 * @internal
 */
export function retainedVolumesHint(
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
  const where = `The data of ${names} are still on ${places}: only the claims were deleted.`;
  const all = volumes.map(quote).join(' ');
  const last = `Only if they can never be read again, give them up for good: “kubectl delete pv ${all}”.`;
  if (bindable.length === 0) {
    return {
      outcome: 'fail',
      sentence: `${where} Their disks are on machines that do not answer: bring one back, and they can be bound again. ${last}`,
      command: `kubectl get pv ${all}`,
    };
  }
  // A claim without a volume is bound at once, and has to stay.
  const replaced = kept.filter(
    ({ claim }) => context.claims.get(claim)?.volumeName,
  );
  const silent = namesOf(
    replaced.filter(({ slot }) => !newcomers.includes(slot.name)),
  );
  if (silent) {
    return {
      outcome: 'unknown',
      sentence: `${where} They can be bound again once it is certain that nothing is lost by it: have ${silent} answer first.`,
      command: `kubectl get pv ${all}`,
    };
  }
  const giveUp = discardDataCommand(
    context,
    replaced.map(({ slot }) => slot),
  );
  const commands = [
    ...volumes.map(releaseVolumeCommand),
    ...(giveUp ? [giveUp] : []),
  ];
  return {
    outcome: 'fail',
    sentence: `${where} Have them bound again by the command, rather than go on without them. ${last}`,
    command: commands.join(' && '),
  };
}
