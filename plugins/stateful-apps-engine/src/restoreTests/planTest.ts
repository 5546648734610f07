import {
  AppInputs,
  appUidOf,
  didYouMean,
  listFirst,
  matchesLabels,
  QuotaFacts,
  RawTemplate,
  RestoreTestRequest,
  setNameOf,
  StoredTest,
} from '../common';
import { chooseParts } from '../operations/planners/snapshots/copyParts';
import { storageClassOf } from '../operations/planners/snapshots/restoreSources';
import { ephemeralClaims } from '../operations/steps/objects/ephemeralClaims';
import { TemporaryPod } from '../operations/steps/objects/temporaryPod';
import {
  claimGrowth,
  findExceededQuota,
  podGrowth,
} from '../operations/steps/writes/quotas';
import { candidates, nextTest } from '../protection/tests/nextTest';
import { AssessContext } from '../status/context';
import { identityAt } from '../status/contextQueries';
import { createContext } from '../status/createContext';
import { dataClaims } from '../status/losses/copies';
import { describeForeignOrigin } from '../status/volumes/snapshots';
import { engineOf, testPod, TestPodSettings } from './testPod';

/** A test that can be created. @internal */
export interface TestPlan {
  test: StoredTest;
  manifest: TemporaryPod;
  /** The StorageClass that keeps its volumes after their PVCs, if one does. */
  retainedBy?: string;
  /** Why it would take the quota that a replaced replica needs. */
  whyOverQuota(quotas: readonly QuotaFacts[]): string | undefined;
}

type Options = TestPodSettings & Pick<StoredTest, 'id' | 'trigger'>;

/** The test's pod and PVCs, and room for a replica's pod and PVCs to be created again. */
function whyOverQuota(
  context: AssessContext,
  manifest: TemporaryPod,
  quotas: readonly QuotaFacts[],
): string | undefined {
  const claims = ephemeralClaims(manifest).map(it => claimGrowth(context, it));
  const growths = [
    ...[manifest.spec, context.set.podSettings].flatMap(spec =>
      spec ? [podGrowth({ spec } as RawTemplate, 1)] : [],
    ),
    ...claims,
    ...claims,
  ];
  const exceeded = findExceededQuota(
    growths.map(growth => ({ growth })),
    quotas,
    'the test with room to replace one replica',
  );
  return exceeded?.sentence;
}

function planParts(context: AssessContext, request: RestoreTestRequest) {
  const { set, inputs } = context;
  const newest = candidates(context).find(
    it => request.ordinal === undefined || it.ordinal === request.ordinal,
  );
  const { snapshot = (newest ?? candidates(context)[0])?.snapshot } = request;
  if (!snapshot)
    return (
      inputs.snapshots?.unreadable ??
      `${set.name} has no ready snapshot of its data. Take one first.`
    );
  const ordinal =
    request.ordinal ?? (request.snapshot ? undefined : newest?.ordinal);
  const parts = chooseParts(context, { snapshot, ordinal });
  const names = (inputs.snapshots?.items ?? []).map(setNameOf);
  if (!parts)
    return `${set.name} has no snapshot or set ${snapshot}.${didYouMean(snapshot, names)}`;
  if ('why' in parts) return parts.why;
  if (parts.targets.some(it => it.source.isForeign))
    return `${snapshot} is not tested, because it is from ${describeForeignOrigin(set)}`;
  // An engine would report a missing volume as damage.
  const data = dataClaims(context, identityAt(context, parts.ordinal));
  const lacking = parts.lacking.filter(it => data.includes(it));
  if (lacking.length > 0)
    return `${snapshot} lacks PVC ${listFirst(lacking)}. Test a set that has all volumes of the replica.`;
  const { cacheVolumes = [] } = set.workload ?? {};
  const targets = parts.targets.filter(it => !cacheVolumes.includes(it.volume));
  return targets.length > 0
    ? { ...parts, targets }
    : `${snapshot} has only caches, which are not tested.`;
}

/** Plans a test of the requested snapshot. @returns the cause and the fix if there can be none. @internal */
export function planTest(
  inputs: AppInputs,
  request: RestoreTestRequest,
  options: Options,
): TestPlan | string {
  const context = createContext(inputs);
  const parts = planParts(context, request);
  if (typeof parts === 'string') return parts;
  const { manifest, engine } = testPod(context, parts, options);
  if (manifest.spec.containers[0].volumeDevices?.length)
    return 'A raw block volume cannot be tested.';
  // A budget cannot count a pod that has no workload, and then blocks every eviction.
  const budget = inputs.disruptionBudgets.find(it =>
    matchesLabels(it, manifest.metadata.labels),
  );
  if (budget)
    return `PodDisruptionBudget ${budget.name} would select the test's pod. Give it a selector that matches only the app.`;
  const snapshots = parts.targets.map(it => it.source.snapshot!);
  const sources = parts.targets.map(({ name: claim }, index) => {
    const { uid, takenAt, auto } = snapshots[index];
    return { uid, claim, takenAt, claimUid: auto?.claimUid };
  });
  return {
    manifest,
    test: {
      id: options.id,
      trigger: options.trigger,
      state: 'running',
      reason: `Pod ${manifest.metadata.name} restores and reads the copy.`,
      appUid: appUidOf(context.set),
      engine,
      copy: setNameOf(snapshots[0]),
      ordinal: parts.ordinal,
      takenAt: snapshots[0].takenAt,
      startedAt: inputs.now,
      sources,
    },
    retainedBy: parts.targets
      .map(it => storageClassOf(context, it))
      .find(it => it?.reclaimPolicy === 'Retain')?.name,
    whyOverQuota: quotas => whyOverQuota(context, manifest, quotas),
  };
}

/**
 * The unattended test that is due. If it cannot be planned, it has ended, with the cause.
 *
 * @internal
 */
export function dueTest(
  inputs: AppInputs,
  options: Omit<Options, 'trigger'>,
): StoredTest | undefined {
  const context = createContext(inputs);
  const { next } = nextTest(context);
  if (!next || next.at > context.now) return undefined;
  const { snapshot, ordinal, trigger } = next;
  const plan = planTest(inputs, next, { ...options, trigger });
  if (typeof plan !== 'string') return plan.test;
  return {
    id: options.id,
    trigger,
    ordinal,
    copy: snapshot,
    engine: engineOf(context),
    state: 'not-tested',
    code: 'NotStarted',
    reason: plan,
    startedAt: inputs.now,
    finishedAt: inputs.now,
    appUid: appUidOf(context.set),
  };
}
