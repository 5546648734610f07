import { evidence } from '../../assess/checks/check';
import { listNames } from '../../assess/listNames';
import { StatefulSetFacts } from '../../model';
import { shellCommand } from '../../lib/shell';
import { RepairFacts } from '../facts/RepairFacts';
import { Guard } from '../consul/guards/Guard';
import { showStatefulSetCommand } from './showSet';

/** The revision of the pod that is made next under an ordinal. */
function nextRevision(
  { updateStrategy, startOrdinal, partition, status }: StatefulSetFacts,
  ordinal: number,
): string | undefined {
  const isHeld =
    updateStrategy === 'RollingUpdate' && ordinal < startOrdinal + partition;
  return isHeld ? status.currentRevision : status.updateRevision;
}

/**
 * With `OnDelete` a change of the template waits for somebody to delete the
 * pods. All of them at once, and the last copy of the data with them, is no way
 * to try it: each has to come back as it is, or as a server that answers.
 *
 * @returns `undefined` where they do.
 * @internal
 */
export function changedTemplate({
  context: { set, slots, inputs },
  survivors: [best],
  newcomers,
}: RepairFacts): ReturnType<Guard['check']> {
  const kept = slots.find(({ ordinal }) => ordinal === best.ordinal)?.pod;
  const tried = new Set(
    slots.flatMap(({ pod, name }) =>
      pod && (pod === kept || newcomers.includes(name)) ? [pod.revision] : [],
    ),
  );
  const changed = slots.flatMap(({ role, pod, ordinal }) => {
    const next = nextRevision(set, ordinal);
    const isSame = next === pod?.revision || tried.has(next);
    return role === 'replica' && pod && next && !isSame ? [pod] : [];
  });
  if (changed.length === 0) return undefined;
  const names = listNames(changed.map(({ name }) => name));
  const before = inputs.controllerRevisions.find(
    ({ name }) => name === kept?.revision,
  );
  return {
    outcome: 'fail',
    sentence: `${names} would come back with another pod template, and nobody knows yet whether Consul runs with it. Go back to that of ${best.name} first, and change it again once all is well.`,
    evidence: changed.map(({ name, revision }) =>
      evidence(`Pod/${name}`, 'controller-revision-hash', revision),
    ),
    command: before
      ? shellCommand`kubectl -n ${set.namespace} rollout undo statefulset/${set.name} --to-revision=${before.revision}`
      : showStatefulSetCommand(set),
  };
}
