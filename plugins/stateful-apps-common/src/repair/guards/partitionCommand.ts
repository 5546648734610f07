import { StatefulSetFacts } from '../../model';
import { patchSpecCommand } from '../../shell/mergeSpec';

/** The line that keeps a roll-out from all pods below an ordinal, or lets it go on. @internal */
export function partitionCommand(
  set: StatefulSetFacts,
  partition: number,
): string {
  return patchSpecCommand(set, {
    updateStrategy: { rollingUpdate: { partition } },
  });
}
