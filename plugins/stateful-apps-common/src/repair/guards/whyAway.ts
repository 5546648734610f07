import { evidence } from '../../assess/checks/check';
import { failedCreate } from '../../assess/identityChecks/failedCreate';
import { Evidence } from '../../model';
import { RepairFacts } from '../facts/RepairFacts';

/** What Kubernetes says of servers that do not run: of a quota that is used up, or of an image that is not to be had. @internal */
export function describeAbsentServers({
  context,
  survivors,
  newcomers,
}: Pick<RepairFacts, 'context' | 'survivors' | 'newcomers'>): Evidence[] {
  const running = new Set([...survivors.map(it => it.name), ...newcomers]);
  return context.slots.flatMap(({ role, name, pod }) => {
    if (role !== 'replica' || running.has(name)) return [];
    const failure = pod ? undefined : failedCreate(context, name);
    if (failure) {
      const { message, lastTimestamp } = failure;
      return [
        evidence(`Event/${failure.name}`, 'message', message, lastTimestamp),
      ];
    }
    const containers = pod?.containers ?? [];
    return containers.flatMap(({ state, reason = '', message }) =>
      state === 'waiting'
        ? [evidence(`Pod/${name}`, reason || state, message ?? '')]
        : [],
    );
  });
}
