import { entriesBehind } from '../../consul/replication';
import { ServerView } from '../../consul/ServerView.part';
import { trailingLogs } from '../../consul/trailingLogs';
import { DifferenceCheck } from '../Comparison';
import { isEmpty } from '../isEmpty';

/**
 * Entries by which the log of a server is shorter. Two servers that were asked
 * at different moments cannot be compared while somebody writes; a leader's
 * word on both can.
 */
function lacks(view: ServerView, reference: ServerView): number {
  const { raft } = reference.probe;
  if (raft?.state === 'Leader') {
    return entriesBehind(view.probe.nodeId, reference);
  }
  return (
    (raft?.lastLogIndex ?? 0) - (view.probe.raft?.lastLogIndex ?? Infinity)
  );
}

/** Servers whose log is far behind that of the reference. @internal */
export const findLaggingLogs: DifferenceCheck = ({ views, reference }) => {
  if (!reference) return [];
  return views.flatMap(view => {
    const behind = lacks(view, reference);
    if (behind <= trailingLogs(reference) || isEmpty(view)) return [];
    return [
      {
        reason: 'LogBehind',
        servers: [view.slot.ordinal],
        fields: ['log'],
        sentence: `${view.slot.name} is ${behind} entries behind ${reference.slot.name}.`,
        explanation: `Up to ${trailingLogs(
          reference,
        )} are usual while there is much to write. More than that and Consul does not call the server healthy.`,
      },
    ];
  });
};
