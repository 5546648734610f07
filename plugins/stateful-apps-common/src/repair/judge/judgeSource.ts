import { describeSource } from '../../advise/source';
import { AssessContext } from '../../assess/context';
import {
  findSource,
  markedSource,
  sourceOfClaim,
} from '../../assess/findSource';
import { AdviceSource, GuardResult, RepairRisk, RepairStep } from '../../model';
import { missingPause, PauseCase, resumeTasks } from '../facts/sourcePause';
import { declaredWrites } from '../steps/STEPS';
import { DeclaredWrite, untriedPatch } from '../steps/writes/PlannedWrite';

/** What follows from writing objects that a source applies. */
export interface SourceJudgement {
  /** Set if the sync must be paused first. */
  refusal?: GuardResult;
  risks: RepairRisk[];
  /** What remains to do in the source afterwards, in order. */
  followUp: string[];
}

type AppliedWrite = DeclaredWrite & { source: AdviceSource };

/** A source that applies the StatefulSet applies these too. A Secret that it applies fails its own dry run. */
const WITH_SET = ['statefulsets', 'services', 'configmaps'];

const isClaim = ({ request }: DeclaredWrite): boolean =>
  request.resource === 'persistentvolumeclaims';

function nameSource(source: AdviceSource): string {
  return `${describeSource(source)}${
    source.isInferred ? ' (if it exists)' : ''
  }`;
}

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
  const isRequired = writes.some(
    ({ source }) => source.tool !== 'Helm' && !source.isInferred,
  );
  return [
    {
      code: 'ClaimManaged',
      sentence: [...new Set(sentences.flat())].filter(Boolean).join(' '),
      ...(isRequired && { isRequired }),
    },
  ];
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
  return {
    refusal: contested.every(isClaim) ? undefined : missingPause(subject),
    risks: claimRisks(contested.filter(isClaim)),
    followUp: [...new Set(tasks)],
  };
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
  return { ...judged, followUp: [...judged.followUp, ...resumeTasks(context)] };
}

/**
 * Judges the deletion of an app.
 *
 * @param deletesState - Whether PVCs or Secrets go too. A sync would bring the app back without them.
 */
export function judgeDeletion(
  subject: PauseCase,
  deletesState: boolean,
): SourceJudgement {
  const { name } = subject.set;
  const source = findSource(subject.set)?.source;
  const write: DeclaredWrite = {
    request: { verb: 'delete', resource: 'statefulsets', name },
    inSource: `remove the app ${name}. Otherwise the next deployment recreates it.`,
    ...(!deletesState && { toleratedBy: 'all' }),
  };
  const judged = judgeApplied(subject, source ? [{ ...write, source }] : []);
  return {
    ...judged,
    followUp: [...judged.followUp, ...resumeTasks(subject, true)],
  };
}
