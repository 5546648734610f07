import { AppInputs, RaftRecord } from '../../common';
import { assessApp } from '../assessApp';
import { recordsOf } from '../consul/recordedServers';
import { mayRun } from '../consul/serverStatus';
import { toServerView } from '../consul/serverView';
import { IdentitySlot } from '../context';
import { serverContainer } from '../contextQueries';
import { createContext } from '../createContext';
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
 * Whether the status is `AllLost`, and no server can prove it wrong. One
 * outside the StatefulSet may only be out of sight. After a gap in observation,
 * a pod that has not responded yet may have received the data.
 */
function isAllLost(raft: RaftRecord, observed: AppInputs): boolean {
  const inputs = { ...observed, raft };
  const context = createContext(inputs);
  const own = [
    ...context.slots.flatMap(slot => recordsOf(context, slot)),
    ...Object.values(inputs.incarnations ?? {}),
  ].map(({ nodeId }) => nodeId);
  const isSilent = (slot: IdentitySlot) =>
    !toServerView(context, slot).view &&
    serverContainer(context, slot)?.state === 'running' &&
    mayRun(context, slot);
  return (
    raft.servers.every(({ nodeId }) => own.includes(nodeId)) &&
    !context.slots.some(isSilent) &&
    assessApp(inputs, 0).verdict.reason === 'AllLost'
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
  return !allLostAt && isAllLost(record, inputs)
    ? { ...record, allLostAt: inputs.now }
    : record;
}
