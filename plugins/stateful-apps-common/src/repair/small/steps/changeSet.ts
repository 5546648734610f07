import { RepairAction, RepairStep } from '../../../model';
import { quote } from '../../../lib/shell';
import { OperationCase } from '../SmallCase';

type Change = Extract<RepairAction, { type: 'change-set' }>['change'];

/** @param command - what follows `kubectl -n …`. @internal */
export function changeSetStep(
  { context: { set } }: OperationCase,
  change: Change,
  told: { sentence: string; command: string; expects: string },
): RepairStep {
  return {
    sentence: told.sentence,
    commands: [`kubectl -n ${quote(set.namespace ?? '')} ${told.command}`],
    expects: told.expects,
    action: { type: 'change-set', setUid: set.uid, change },
  };
}
