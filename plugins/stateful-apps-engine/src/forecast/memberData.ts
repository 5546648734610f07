import { describeStoppedData, StoppedData } from '../status/members/memberData';
import { isDataOpaque } from '../status/workload';
import { Simulation } from './simulation/Simulation';

/** What the scenario does to the data that the members report to have few copies. */
export function stoppedData({
  subject,
  stopped,
  fewestReady,
  pods,
  withoutDisk,
}: Simulation): StoppedData {
  const ready = subject.view.identities.filter(it => it.pod?.ready).length;
  return describeStoppedData(
    subject.members,
    [...stopped],
    ready - fewestReady,
    [...stopped].filter(it => withoutDisk.has(it) || !pods.has(it)),
  );
}

/** Whether a member stops that may have data of its own, and has not listed it. */
export function stopsUnlistedData({
  set,
  subject,
  stopped,
}: Simulation): boolean {
  return (
    isDataOpaque(set) &&
    (subject.members?.states ?? []).some(
      it => stopped.has(it.slot.ordinal) && !it.report?.fewCopies,
    )
  );
}

/** Whether a part of the data may take no writes, although the members keep their quorum. */
export function mayStopData(simulation: Simulation): boolean {
  const { lost, stranded, paused } = stoppedData(simulation);
  return Boolean(lost ?? stranded ?? paused) || stopsUnlistedData(simulation);
}
