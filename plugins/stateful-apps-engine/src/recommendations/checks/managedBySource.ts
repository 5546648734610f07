import {
  beforeArgoPause,
  describeSource,
  pauseCommand,
} from '../../status/source/describeSource';
import { findSource } from '../../status/source/findSource';
import { AdviceCheck } from '../AdviceCheck';

/**
 * Argo CD, Flux, Helm or an operator manages the StatefulSet and reverts
 * changes made in the cluster.
 */
export const managedBySource: AdviceCheck = {
  reason: 'ManagedBySource',
  check({ set }) {
    const found = findSource(set);
    if (!found) return undefined;
    const { source } = found;
    if (source.tool === 'Operator') {
      const owner = describeSource(source);
      return {
        severity: 'low',
        sentence: `The StatefulSet is controlled by ${owner}.`,
        risk: 'Its operator can revert changes to the StatefulSet at any time, also during a repair.',
        remedy: `Make the recommended changes in ${owner}. Pause its operator before a manual repair.`,
        evidence: [found.evidence],
      };
    }
    const isHelm = source.tool === 'Helm';
    return {
      severity: 'low',
      sentence: source.isInferred
        ? `The StatefulSet is probably managed by ${describeSource(source)}: it has Argo CD's ${
            set.fieldManagers?.argoCd ? 'field manager' : 'tracking label'
          }.`
        : `The StatefulSet is managed by ${describeSource(source)}.`,
      risk: isHelm
        ? 'A change made in the cluster is reverted by the next Helm upgrade, or makes that upgrade fail.'
        : 'A change made in the cluster is reverted immediately or at the next sync, even during a repair.',
      remedy: `Make the recommended changes in that source. ${
        isHelm
          ? 'Do not upgrade the release during a manual repair.'
          : 'Pause the sync before a manual repair, and resume it afterwards.'
      }${source.tool === 'Argo CD' ? ` ${beforeArgoPause(set, source)}` : ''}`,
      evidence: [found.evidence],
      // Helm has no sync to pause.
      ...(!isHelm && { commands: [pauseCommand(set, source)] }),
    };
  },
};
