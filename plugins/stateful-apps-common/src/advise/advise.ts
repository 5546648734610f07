import { stringify } from 'yaml';
import { Advice, AdviceItem, AppInputs } from '../model';
import { AdviceCase } from './AdviceCase';
import { PatchPlan } from './AdviceCheck';
import { createAdviceCase } from './createCase';
import { patchCommands } from './patch/patchCommands';
import { rollingRestartCommands } from './consul/rollingRestart';
import { runChecks } from './runChecks';
import { describeSource } from './source/describeSource';

function whereOf({ source, object }: AdviceCase, patch?: PatchPlan): string {
  if (source?.isInferred) {
    return `In ${describeSource(
      source,
    )} if that exists, else in the manifest of the StatefulSet.`;
  }
  if (source) {
    return `In ${describeSource(
      source,
    )}; what is changed in the cluster alone does not last.`;
  }
  const { kind, namespace, name } = patch?.object ?? object;
  return patch?.type === 'create'
    ? `A new object, ${kind} ${namespace}/${name}.`
    : `In ${kind} ${namespace}/${name}, and in the manifest that it comes from.`;
}

function toItem(
  subject: AdviceCase,
  finding: ReturnType<typeof runChecks>['findings'][number],
): AdviceItem {
  const { patch, preconditions = [], commands, ...rest } = finding;
  const item: AdviceItem = { ...rest, where: whereOf(subject, patch) };
  if (!patch) return commands ? { ...item, commands } : item;
  const { body, ...target } = patch;
  item.patch = {
    ...target,
    yaml: stringify(body(), { aliasDuplicateObjects: false, lineWidth: 0 }),
  };
  // Where a tool keeps the objects as its source has them, kubectl is no way.
  if (!subject.source) {
    item.commands = [
      ...preconditions,
      ...rollingRestartCommands(subject, patch, patchCommands(patch)),
      ...(commands ?? []),
    ];
  }
  return item;
}

/**
 * What would make an app bear more: each piece of advice with its reason, its
 * risk and the change that heeds it. Looks at the StatefulSet as it is meant to
 * be, not at the pods that have not got there yet, and claims nothing that it
 * cannot know: what could not be looked at is named.
 *
 * Pure; does not throw.
 *
 * @public
 */
export function advise(inputs: AppInputs): Advice {
  const subject = createAdviceCase(inputs);
  const { findings, notChecked } = runChecks(subject);
  return {
    items: findings.map(finding => toItem(subject, finding)),
    notChecked,
    // Only the recommendation can say that a source is a guess.
    ...(subject.source &&
      !subject.source.isInferred && { source: subject.source }),
  };
}
