import { AppInputs, IdentityIncarnation, PodFacts } from '../../common';
import { showsMember } from './optionalProvider';

/** What a member has reported that must outlast its silence. */
export type MemberMemory = Pick<
  IdentityIncarnation,
  'hasReported' | 'dataDirectory' | 'dataFault'
>;

/** Takes each field from the first source that has it. */
export function mergeMemory(
  seen: MemberMemory,
  before: MemberMemory = {},
): MemberMemory {
  const {
    hasReported = before.hasReported,
    dataDirectory = before.dataDirectory,
    dataFault = before.dataFault,
  } = seen;
  return {
    ...(hasReported !== undefined && { hasReported }),
    ...(dataDirectory !== undefined && { dataDirectory }),
    ...(dataFault !== undefined && { dataFault }),
  };
}

/** The fields that this pod's latest report shows. */
export function readMemory(inputs: AppInputs, pod?: PodFacts): MemberMemory {
  const probe = pod && inputs.reports?.get(pod.uid);
  if (!probe?.report) return {};
  const { problems, hasLeader, dataDirectory } = probe.report;
  const isMember = showsMember(probe);
  const fault = problems.find(it => it.effect === 'writes-fail');
  const isChecked =
    hasLeader === true && !problems.some(it => it.effect === 'unchecked');
  return mergeMemory({
    hasReported: inputs.statefulSet.app.provider?.isOptional
      ? isMember
      : undefined,
    dataDirectory,
    dataFault:
      fault?.message ?? (isChecked || isMember === false ? '' : undefined),
  });
}

/** What a replica's member reports now, or else reported last. */
export function recallMemory(
  inputs: AppInputs,
  { ordinal, pod }: { ordinal: number; pod?: PodFacts },
): MemberMemory {
  return mergeMemory(readMemory(inputs, pod), inputs.incarnations?.[ordinal]);
}
