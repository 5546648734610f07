import {
  describeStoppedData,
  problemsWith,
  StoppedData,
} from '../../status/members/memberData';
import { updatesAtOnce } from '../../status/rollout/rollout';
import { OperationCase } from '../facts/OperationCase';
import { RiskFinding } from './riskRules';
import { Round } from './Round';

/** The pods on a host that is off have stopped already. */
const stoppingRounds = (rounds: readonly Round[]): Round[] =>
  rounds.filter(it => it.stopped.length > 0 && !it.isForced);

function stoppedData(
  { members, context }: OperationCase,
  rounds: readonly Round[],
): StoppedData {
  const stopping = stoppingRounds(rounds);
  return describeStoppedData(
    members,
    stopping.flatMap(it => it.stopped.map(({ ordinal }) => ordinal)),
    Math.max(
      ...stopping.map(it =>
        it.isRolling ? updatesAtOnce(context.set) : it.stopped.length,
      ),
    ),
    stopping.flatMap(it =>
      it.replicas === undefined ? [] : it.stopped.map(({ ordinal }) => ordinal),
    ),
  );
}

/** A pause needs no consent, because single copies are an app's own choice. */
export function fewCopiesNotes(
  subject: OperationCase,
  rounds: readonly Round[],
): string[] {
  const { stranded, paused, weakened } = stoppedData(subject, rounds);
  return [stranded, paused, weakened].flatMap(it => it ?? []);
}

/** Data that the members report to have only in memory. */
export function memoryCopiesLostRisk(
  subject: OperationCase,
  rounds: readonly Round[],
): RiskFinding | undefined {
  const { lost } = stoppedData(subject, rounds);
  return lost ? { sentence: lost } : undefined;
}

/** A fault in a part of the data is no refusal, because its fix often requires a restart. */
export function dataUnavailableRisk(
  { members }: OperationCase,
  rounds: readonly Round[],
): RiskFinding | undefined {
  const [problem] = [
    ...problemsWith(members, 'writes-fail'),
    ...problemsWith(members, 'catching-up'),
  ];
  if (!problem || stoppingRounds(rounds).length === 0) return undefined;
  return {
    sentence: `${problem.pod}: ${problem.message} Stopping a member may not fix that, and can stop further writes. Its new pod may stay unready until that is fixed.`,
  };
}
