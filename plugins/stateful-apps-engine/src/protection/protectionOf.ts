import { appUidOf, memoize, Protection, RestoreTrial } from '../common';
import { AssessContext } from '../status/context';
import { findLosses } from '../status/losses/findLosses';
import { toolCopiesOfLosses } from '../status/losses/toolCopies';
import { usableSnapshots, whyNeverRestored } from '../status/volumes/snapshots';
import { currentCopies } from './currentCopies';
import { isInFuture } from './evidence/Source';
import { findGap, reportsOf, toolStatuses } from './reports';
import { toolRestores } from './restores';
import { isScheduled, judge, Judged } from './rules';
import { describeRetention } from './sources/describeRetention';
import { annotatedSchedule } from './sources/ownSchedule';
import { testStatus } from './tests/testStatus';

/** Whether no schedule of this plugin would protect the app. */
export function isNotSchedulable(context: AssessContext): boolean {
  return findGap(reportsOf(context), 'NotSchedulable') !== undefined;
}

/** A schedule that is set can still be changed or turned off. */
function isSchedulable(context: AssessContext, { code }: Judged): boolean {
  return (
    isScheduled(context) ||
    (annotatedSchedule(context) ?? 'off') !== 'off' ||
    (code !== 'NoData' && !isNotSchedulable(context))
  );
}

/** Consul is restored from its backups, so only etcd is left. */
function describeRestoreByHand(context: AssessContext): string {
  const { set } = context;
  return set.app.kind !== 'consul' &&
    whyNeverRestored(set) &&
    usableSnapshots(context).length > 0
    ? ' You restore these snapshots by hand: see dist-packages/docs/restore-by-hand.md#restore-etcd.'
    : '';
}

/** A trial of an earlier app of this name shows nothing about this app's copies. */
function lastRestoreOf({
  set,
  inputs,
}: AssessContext): RestoreTrial | undefined {
  if (!inputs.restoreTrial) return undefined;
  const { setUid, ...trial } = inputs.restoreTrial;
  const isOwn = setUid
    ? setUid === appUidOf(set)
    : Date.parse(trial.triedAt) >= Date.parse(set.creationTimestamp ?? '');
  return isOwn ? trial : undefined;
}

/**
 * Whether the app's data can be brought back. Replicas are no evidence, because
 * they copy a mistaken deletion. A manual snapshot only sets `newestAt`.
 */
export const protectionOf = memoize((context: AssessContext): Protection => {
  const reports = reportsOf(context);
  const restores = toolRestores(
    context.set.namespace ?? '',
    toolCopiesOfLosses(context, findLosses(context)),
  );
  const judged = judge(context);
  const lacksData = ['DataLost', 'DataUnconfirmed'].includes(judged.code);
  const ofLosses = findLosses(context).map(it => it.snapshot ?? {});
  // A copy of the empty volume is not the app's newest.
  const dated: Array<{ takenAt?: string | Array<string | undefined> }> =
    lacksData && context.set.app.kind !== 'consul' && ofLosses.length > 0
      ? ofLosses
      : reports;
  const [newestAt] = [...dated, ...restores]
    .flatMap(it => it.takenAt ?? [])
    .flatMap(it => (it && !isInFuture(it, context.now) ? it : []))
    .sort((a, b) => Date.parse(b) - Date.parse(a));
  const schedule =
    judged.code === 'NoData' && !isScheduled(context)
      ? undefined
      : reports.find(it => it.schedule ?? it.isScheduled)?.schedule;
  const isOwn = schedule && !schedule.tool;
  const lastRestore = lastRestoreOf(context);
  const test = judged.state === 'no-data' ? undefined : testStatus(context);
  const { survives, volumes } = currentCopies(context);
  const tools = judged.state === 'no-data' ? [] : toolStatuses(context);
  return {
    ...judged,
    reason:
      judged.reason +
      describeRestoreByHand(context) +
      describeRetention(context),
    ...(newestAt && { newestAt }),
    ...(schedule && { schedule }),
    ...(!isOwn && isSchedulable(context, judged) && { isSchedulable: true }),
    ...(lastRestore && { lastRestore }),
    ...(test && { test }),
    ...(survives && !lacksData && { survives, volumes }),
    ...(tools.length > 0 && { tools }),
    ...(restores.length > 0 && { restores }),
  };
});
