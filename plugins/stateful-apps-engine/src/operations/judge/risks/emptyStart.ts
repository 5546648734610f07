import { listFirst, setNameOf } from '../../../common';
import { dataClaims } from '../../../status/losses/copies';
import { mayReplicate } from '../../../status/replication/description';
import { knownRestores } from '../../../status/volumes/restores';
import {
  currentSnapshots,
  findForeignSnapshot,
} from '../../../status/volumes/snapshots';
import { OperationCase } from '../../facts/OperationCase';
import { RiskFinding } from '../riskRules';
import { Round } from '../Round';

/** A scale-up from zero that starts replicas empty, although their data is saved or restored. */
export function emptyStartRisk(
  { context }: OperationCase,
  rounds: readonly Round[],
): RiskFinding | undefined {
  const { set, claims, inputs } = context;
  if (set.replicas > 0) return undefined;
  const added = rounds.flatMap(it => (it.replicas ? it.started : []));
  const missing = added.flatMap(slot =>
    dataClaims(context, slot)
      .filter(name => !claims.get(name)?.volumeName)
      .map(name => ({ name, slot })),
  );
  if (missing.length === 0) return undefined;
  const isMissing = (it: { claim?: string }) =>
    missing.some(({ name }) => name === it.claim);
  const starts = `Scaling starts ${listFirst([...new Set(missing.map(it => it.slot.name))])} on an empty volume.`;
  const snapshot =
    currentSnapshots(context).find(isMissing) ??
    findForeignSnapshot(context, missing);
  if (snapshot)
    return {
      sentence: `${starts} The snapshot ${setNameOf(snapshot)} has its data from ${snapshot.takenAt}. Restore it first.`,
    };
  const retained = inputs.snapshots?.retained?.find(isMissing);
  if (retained)
    return {
      sentence: `${starts} The retained set ${retained.set} has its data. Import and restore it first, on the Protection sub-tab.`,
    };
  const filled = added.indexOf(missing[0].slot);
  return filled > 0 &&
    set.podManagementPolicy === 'Parallel' &&
    mayReplicate(context) &&
    knownRestores(inputs).some(it => it.isWhole)
    ? {
        sentence: `${starts} Empty replicas can outvote or overwrite the restored ones. Scale to ${filled} first, and wait until those serve.`,
      }
    : undefined;
}
