import { AdviceCheck } from '../AdviceCheck';
import { describeSource, findSource, pauseCommand } from '../source';

/** Argo CD, Flux or Helm has the manifest; whatever is changed in the cluster is not in it. @internal */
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
        ? `The StatefulSet is probably made from ${describeSource(
            source,
          )}: it has the label that Argo CD tracks resources by.`
        : `The StatefulSet is made from ${describeSource(source)}.`,
      risk: isHelm
        ? 'What is changed in the cluster is undone by the next upgrade of the release, or keeps it from being made.'
        : 'What is changed in the cluster is undone, at once or with the next synchronisation, also in the middle of a repair.',
      remedy: `Make the changes that are advised here in that source. ${
        isHelm
          ? 'Let nobody upgrade the release during a repair by hand.'
          : 'Before a repair by hand, pause it, and have it go on afterwards.'
      }`,
      evidence: [found.evidence],
      // Helm does nothing by itself.
      ...(!isHelm && { commands: [pauseCommand(set, source)] }),
    };
  },
};
