import { listNames } from '../../../assess/listNames';
import { PodFacts, RepairStep } from '../../../model';
import { shellCommand } from '../../../lib/shell';

/** The StatefulSet makes others of these names. @internal */
export function deletePodsStep(
  pods: readonly PodFacts[],
  options: { isForced?: boolean; sentence?: string } = {},
): RepairStep {
  const { isForced, sentence } = options;
  const names = pods.map(({ name }) => name);
  const flags = isForced ? ' --force --grace-period=0' : '';
  return {
    sentence: sentence ?? `Delete ${listNames(names)}.`,
    commands: [
      shellCommand`kubectl -n ${pods[0].namespace} delete pod ${names}` + flags,
    ],
    expects: `The StatefulSet makes ${
      names.length > 1 ? 'others' : 'another one'
    } of the same name.`,
    action: {
      type: 'delete-pods',
      pods: pods.map(({ name, uid }) => ({ pod: name, podUid: uid })),
      ...(isForced && { gracePeriodSeconds: 0 }),
    },
  };
}
