import { AppInputs, RaftRecord } from '../../../model';
import { assessApp } from '../../assessApp';
import { serverContainer } from '../../contextQueries';
import { createContext } from '../../createContext';
import { mayRun } from '../serverStatus';
import { toServerView } from '../serverView';
import { RaftAnswer } from './raftAnswers';

/** Whether a recorded server has responded from a container that still runs. */
function hasRecordedServer(
  { servers, former = [], allLostAt = '' }: RaftRecord,
  answers: readonly RaftAnswer[],
  { pods }: AppInputs,
): boolean {
  const ids = [...servers.map(({ nodeId }) => nodeId), ...former];
  return answers.some(({ mark: { nodeId, ordinal, at } }) => {
    if (!ids.includes(nodeId)) return false;
    if (allLostAt) return Date.parse(at) > Date.parse(allLostAt);
    return pods
      .find(pod => pod.ordinal === ordinal)
      ?.containers.every(
        ({ state, startedAt = at, init }) =>
          init ||
          (state === 'running' && Date.parse(startedAt) <= Date.parse(at)),
      );
  });
}

/**
 * Whether the status is `AllLost`, and no pod can prove it wrong. After a gap
 * in observation, a server that has not responded yet may have received the
 * data from the recorded ones.
 */
function isAllLost(inputs: AppInputs): boolean {
  const context = createContext(inputs);
  return (
    context.slots.every(
      slot =>
        toServerView(context, slot).view ||
        serverContainer(context, slot)?.state !== 'running' ||
        !mayRun(context, slot),
    ) && assessApp(inputs, 0).verdict.reason === 'AllLost'
  );
}

/**
 * Remembers an observed loss of all servers, because the numbers of the next
 * cluster's log may not reveal it.
 */
export function withTotalLoss(
  record: RaftRecord,
  answers: readonly RaftAnswer[],
  inputs: AppInputs,
): RaftRecord {
  const { allLostAt, ...rest } = record;
  if (hasRecordedServer(record, answers, inputs))
    return allLostAt ? rest : record;
  return !allLostAt && isAllLost({ ...inputs, raft: record })
    ? { ...record, allLostAt: inputs.now }
    : record;
}
