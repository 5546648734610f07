import {
  ANNOTATION_DATA_KEPT,
  ANNOTATION_DATA_LOST,
  ANNOTATION_DISMISSED_RECOMMENDATIONS,
  splitNames,
  StatefulSetFacts,
  wholeSeconds,
} from '../../common';
import { isLossAccepted } from '../acceptedLoss';
import { AssessContext } from '../context';
import { emptiedByRestoreAt } from '../volumes/restores';
import { replicaOfClaim, usableSnapshots } from '../volumes/snapshots';
import { appearsToReplicate } from './copies';
import {
  accepted,
  isOpen,
  named,
  presentOf,
  regained,
  VolumeLineage,
} from './spans';

const answersIn = ({ annotations }: StatefulSetFacts, key: string) =>
  splitNames(annotations[key] ?? '');

/** The annotation, with its value, that answers the questions about some changes. It keeps the earlier answers. @internal */
export function answerAnnotation(
  set: StatefulSetFacts,
  changes: readonly string[],
  hasData: boolean,
): [string, string] {
  const key = hasData ? ANNOTATION_DATA_KEPT : ANNOTATION_DATA_LOST;
  const kept = answersIn(set, key).slice(-10);
  return [key, [...new Set([...kept, ...changes])].join()];
}

/** Whether an approved operation, or the deletion of the app, gave up the data that the last change took. */
function wasGivenUp(context: AssessContext, lineage: VolumeLineage): boolean {
  const { set, inputs } = context;
  const { name, spans, loss } = lineage;
  const before = spans.at(-2);
  const snapshot = usableSnapshots(context).find(
    it =>
      it.claim === name && Date.parse(it.takenAt ?? '') < Date.parse(loss!.at!),
  );
  const hadDataAt = [before?.from, snapshot?.takenAt, loss!.formerCreatedAt];
  const isInTime = (at: string | undefined) =>
    at !== undefined &&
    hadDataAt.every(it => !(Date.parse(at) < Date.parse(it ?? ''))) &&
    Date.parse(wholeSeconds(at)) <= Date.parse(loss!.at!);
  // A restore of all replicas lets the others copy the restored ones.
  if (isInTime(emptiedByRestoreAt(inputs, name))) return true;
  // A plan does not name a loss that was open before it.
  if (before?.data !== lineage.expected) return false;
  const replica = `${set.name}-${replicaOfClaim(set, name)}`;
  return (
    (inputs.discarded ?? []).some(
      it => it.replica === replica && isInTime(it.at),
    ) ||
    (!snapshot && !!inputs.deletedClaims?.includes(before.claimUid ?? ''))
  );
}

/** A dismissal on the PVC ends with that PVC, so it hides no later loss. */
function isAccepted(
  { inputs, claims }: AssessContext,
  { name, uid, loss }: VolumeLineage,
) {
  const claim = claims.get(name);
  const codes = claim?.annotations?.[ANNOTATION_DISMISSED_RECOMMENDATIONS];
  return (
    (claim?.uid === uid && /volume[-_]?lost/i.test(codes ?? '')) ||
    isLossAccepted({ ...loss, at: loss!.at! }, inputs)
  );
}

/** Whether a running replica has kept its data, so that this one copies it instead of starting empty. */
function hasPeer(context: AssessContext, { name }: VolumeLineage): boolean {
  const { set, inputs, claims } = context;
  return (
    appearsToReplicate(context) &&
    (inputs.claimRecord?.claims ?? []).some(
      it =>
        !it.away &&
        it.uid === claims.get(it.name)?.uid &&
        it.spans?.at(-1)?.data === it.expected &&
        replicaOfClaim(set, it.name) !== replicaOfClaim(set, name),
    )
  );
}

/** Applies what people and approved plans have said about a loss. Nothing else here ends one. */
export function settleLoss(
  context: AssessContext,
  lineage: VolumeLineage,
): VolumeLineage {
  const { set, inputs } = context;
  if (!isOpen(lineage)) return lineage;
  const { question = '', ...loss } = lineage.loss!;
  // Consul's own record has the losses within one StatefulSet.
  const isConsuls =
    set.app.kind === 'consul' && (!loss.isRecreated || question);
  if (answersIn(set, ANNOTATION_DATA_KEPT).includes(question))
    return regained(lineage);
  if (isConsuls || wasGivenUp(context, lineage) || isAccepted(context, lineage))
    return (hasPeer(context, lineage) ? regained : accepted)(lineage);
  const isDenied = answersIn(set, ANNOTATION_DATA_LOST).includes(question);
  const dumpAt = inputs.toolCopies?.find(
    it =>
      it.method === 'dump' && Date.parse(it.takenAt) <= Date.parse(loss.since!),
  )?.takenAt;
  return {
    ...(isDenied ? named(lineage, presentOf(lineage).data) : lineage),
    loss: { ...(isDenied ? loss : lineage.loss!), ...(dumpAt && { dumpAt }) },
  };
}
