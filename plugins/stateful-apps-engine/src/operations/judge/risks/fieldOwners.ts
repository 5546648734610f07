import { RepairRisk } from '../../../common';
import { describeSource } from '../../../status/source/describeSource';
import { OperationCase } from '../../facts/OperationCase';
import { Round } from '../Round';

type Risk = Pick<RepairRisk, 'sentence'> | undefined;

/** An autoscaler that would change the replica count again. It leaves a count of 0 alone. */
export function autoscalerRisk(
  { context }: OperationCase,
  rounds: ReadonlyArray<Pick<Round, 'replicas'>>,
): Risk {
  const replicas = rounds.find(it => it.replicas !== undefined)?.replicas;
  const { autoscalers } = context.inputs;
  if (!replicas) return undefined;
  if (!autoscalers) {
    return (
      context.set.fieldManagers?.isAutoscaled && {
        sentence:
          'A HorizontalPodAutoscaler last set the replica count, and may change it again. Change its minReplicas and maxReplicas instead.',
      }
    );
  }
  if (autoscalers.length === 0) return undefined;
  const [{ name, minReplicas, maxReplicas }] = autoscalers;
  const effect =
    replicas < minReplicas || replicas > maxReplicas
      ? 'will revert the change'
      : 'may change it again at any time';
  return {
    sentence: `HorizontalPodAutoscaler ${name} keeps the replica count between ${minReplicas} and ${maxReplicas}, and ${effect}. Change its minReplicas and maxReplicas instead.`,
  };
}

/** Says so if a plan scales an app whose autoscalers are unknown. */
export function unreadAutoscalers(
  { context }: OperationCase,
  rounds: readonly Round[],
): string[] {
  return rounds.some(({ replicas }) => replicas) && !context.inputs.autoscalers
    ? [
        'Whether a HorizontalPodAutoscaler sets the replica count: the repair credential could not list them.',
      ]
    : [];
}

/**
 * Helm, or a user of server-side apply, whose next run fails on a changed field
 * or reverts it. `NobodyElseActs` covers the tools that run on their own.
 */
export function fieldManagerRisk(
  subject: OperationCase,
  rounds: readonly Round[],
): Risk {
  const { context, source } = subject;
  const managerOf = ({ replicas }: Round) =>
    context.set.fieldManagers?.[
      replicas === undefined ? 'template' : 'replicas'
    ];
  const changing = rounds.filter(
    it => it.replicas !== undefined || it.revision,
  );
  const round = changing.find(managerOf) ?? changing.at(0);
  if (!round || (source && source.tool !== 'Helm')) return undefined;
  const { replicas } = round;
  const isScale = replicas !== undefined;
  const manager = managerOf(round);
  // A chart with an autoscaler omits the replica count.
  if (!manager && (!source || autoscalerRisk(subject, rounds)))
    return undefined;
  const field = isScale ? 'the replica count' : 'the pod template';
  const fix = isScale
    ? `Set the same count (${replicas})`
    : 'Make the same change';
  return {
    sentence: source
      ? `${describeSource(source)} sets ${field}. The next helm upgrade or rollback reverts this change, or fails with a conflict under Helm 4. ${fix} in the chart's values, or pass --force-conflicts to overwrite it.`
      : `The field manager ${manager} sets ${field} with server-side apply, so its next apply fails with a conflict. ${fix} in the source, or pass --force-conflicts to overwrite it.`,
  };
}
