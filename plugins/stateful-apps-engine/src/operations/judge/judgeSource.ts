import {
  AdviceSource,
  GuardResult,
  RepairRisk,
  RepairStep,
} from '../../common';
import { AssessContext } from '../../status/context';
import { adviseRecreation } from '../../status/source/adviseRecreation';
import { nameSource } from '../../status/source/describeSource';
import {
  findSource,
  markedSource,
  sourceOfClaim,
} from '../../status/source/findSource';
import { failedGuard } from '../facts/OperationCase';
import { missingPause, PauseCase, resumeTasks } from '../facts/sourcePause';
import { declaredWrites } from '../steps/STEPS';
import { DeclaredWrite, untriedPatch } from '../steps/writes/PlannedWrite';
import { createRisk } from './riskRules';

/** What follows from writing objects that a source applies. */
interface SourceJudgement {
  /** Set if the sync must be paused first, or the source makes the plan unsafe. */
  refusal?: GuardResult;
  risks: RepairRisk[];
  notes?: string[];
  /** What remains to do in the source afterwards, in order. */
  followUp: string[];
}

type AppliedWrite = DeclaredWrite & { source: AdviceSource };

/** A source that applies the StatefulSet applies these too. A Secret that it applies fails its own dry run. */
const WITH_SET = ['statefulsets', 'services', 'configmaps'];

const isClaim = ({ request }: DeclaredWrite): boolean =>
  request.resource === 'persistentvolumeclaims';

/** A pause does not protect a PVC: the danger is the sync after it. */
function claimRisks(writes: readonly AppliedWrite[]): RepairRisk[] {
  if (writes.length === 0) return [];
  const sentences = writes.map(({ source, request, precaution }) => [
    `${nameSource(source)} applies PVC ${request.name}.`,
    precaution,
    source.tool === 'Helm'
      ? 'If the PVC no longer matches its manifest, the next upgrade can fail.'
      : 'If the PVC no longer matches its manifest, the next sync fails, and a forced sync can delete the PVC with its data.',
  ]);
  const gitOps = writes.some(
    ({ source }) => source.tool !== 'Helm' && !source.isInferred,
  );
  const sentence = [...new Set(sentences.flat())].filter(Boolean).join(' ');
  return [createRisk('ClaimManaged', { sentence, gitOps })];
}

/** The one rule: a PVC has a risk, any other object requires a pause, and a lasting change leaves a task. */
function judgeApplied(
  subject: PauseCase,
  writes: readonly AppliedWrite[],
): SourceJudgement {
  const contested = writes.filter(({ toleratedBy, source }) =>
    toleratedBy === 'gitops' ? source.tool === 'Operator' : !toleratedBy,
  );
  const tasks = writes.flatMap(({ inSource, source }) =>
    inSource ? `In ${nameSource(source)}, ${inSource}` : [],
  );
  const reverted = contested.filter(it => !isClaim(it));
  const fitsSource = reverted.some(it => it.inSource);
  return {
    refusal:
      reverted.length > 0 ? missingPause(subject, fitsSource) : undefined,
    risks: claimRisks(contested.filter(isClaim)),
    followUp: [...new Set(tasks)],
  };
}

/** Its refusal replaces the request for a pause, so that no user pauses in vain. */
function judgeRecreation(
  context: AssessContext,
): Pick<SourceJudgement, 'refusal' | 'notes'> {
  const { sentence, isLeftToOperator, exposesClaims, protect } =
    adviseRecreation(context);
  const why = `This operation recreates the StatefulSet. ${sentence}`;
  if (isLeftToOperator) return { refusal: failedGuard('Applies', why) };
  if (exposesClaims)
    return {
      refusal: failedGuard('NobodyElseActs', why, { command: protect }),
    };
  return sentence ? { notes: [why] } : {};
}

/**
 * Judges the writes that a plan's steps declare.
 *
 * @param earlierInSource - The changes of a stopped run that the plan completes. They count like its own.
 */
export function judgeSource(
  context: AssessContext,
  steps: readonly RepairStep[],
  earlierInSource: readonly string[] = [],
): SourceJudgement {
  const { set, claims } = context;
  const ofSet = findSource(set)?.source;
  const sourceOf = (write: DeclaredWrite) => {
    const { verb, resource, name } = write.request;
    if (verb === 'create' || write.standsInFor) return undefined;
    if (WITH_SET.includes(resource)) return ofSet;
    const claim = isClaim(write) ? claims.get(name) : undefined;
    return (
      (claim && sourceOfClaim(set, claim)) ?? markedSource(write.metadata ?? {})
    );
  };
  const earlier = earlierInSource.map(it =>
    untriedPatch('statefulsets', set.name, it),
  );
  const judged = judgeApplied(
    context,
    [...earlier, ...declaredWrites(context, steps)].flatMap(write => {
      const source = sourceOf(write);
      return source ? { ...write, source } : [];
    }),
  );
  const recreates = steps.some(it => it.action?.type === 'recreate-set');
  return {
    ...judged,
    ...(recreates && judgeRecreation(context)),
    followUp: [...judged.followUp, ...resumeTasks(context)],
  };
}
