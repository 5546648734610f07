import {
  AppInputs,
  isForwardOnly,
  isQuorumRepair,
  isRestore,
  RawSet,
  RawTemplate,
  RepairAction,
  RepairRun,
  RepairStep,
} from '../../../common';
import { createForecastCase } from '../../../forecast/ForecastCase';
import { recreatedManifest } from '../../steps/objects/manifests';
import { stepWrites } from '../../steps/STEPS';
import {
  creationOf,
  DRY_RUN_ID,
  PlannedWrite,
} from '../../steps/writes/PlannedWrite';
import { changedSpec } from '../../steps/writes/setChanges';
import { roundsOf } from '../Round';
import { controllerWrites } from './controllerWrites';

/** The steps whose writes are checked. */
export interface WriteScope {
  steps: ReadonlyArray<Pick<RepairStep, 'action'>>;
  /** Whether they recover a Consul cluster that has lost its quorum. */
  isRecovery: boolean;
  /** For a loss that has not happened: the deletions that amount to it. Only the controller's answer to them is checked. */
  loss?: RepairAction[];
}

/** What facts leave out, and admission rules can check. */
export interface RawObjects {
  set: RawSet;
  /** The pod templates of `revisionsToRead`, by name. */
  revisions: ReadonlyMap<string, RawTemplate>;
  /** The server's pod whose settings the rescue pod copies. */
  survivor?: RawTemplate;
}

/** The earlier revisions from which the steps may start pods. */
export function revisionsToRead(
  { statefulSet: { partition, status } }: AppInputs,
  { steps }: WriteScope,
): string[] {
  return [
    ...(partition > 0 && status.currentRevision
      ? [status.currentRevision]
      : []),
    ...steps.flatMap(({ action }) =>
      action?.type === 'change-set' && 'revision' in action.change
        ? [action.change.revision]
        : [],
    ),
  ];
}

function specAfter(
  action: RepairAction,
  { set, revisions }: RawObjects,
  { change }: AppInputs,
): RawSet['spec'] {
  switch (action.type) {
    case 'change-set':
      return changedSpec(
        set.spec,
        action.change,
        'revision' in action.change
          ? revisions.get(action.change.revision)
          : undefined,
      );
    case 'apply-settings': {
      const { template = set.spec.template } = change?.update ?? {};
      return { ...set.spec, template: template as RawTemplate };
    }
    case 'recreate-set':
      return recreatedManifest(set, DRY_RUN_ID, action.storage)
        .spec as RawSet['spec'];
    default:
      return set.spec;
  }
}

/** The Lease that all runs of an app share as their lock. */
export function leaseNameOf(app: string): string {
  return `${app}-repair`;
}

function lockWrite(app: string): PlannedWrite {
  const name = leaseNameOf(app);
  const spec = { holderIdentity: DRY_RUN_ID };
  return {
    request: { verb: 'patch', resource: 'leases', name, body: { spec } },
    fallback: creationOf('leases', {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { name },
      spec,
    }),
  };
}

/** Every write that the steps cause, each once. */
export function planWrites(
  inputs: AppInputs,
  { steps, isRecovery, loss = [] }: WriteScope,
  { set, revisions, survivor }: RawObjects,
): PlannedWrite[] {
  const { context, consul } = createForecastCase(inputs);
  const actions = steps.flatMap(({ action }) => action ?? []);
  let after = set;
  const own = actions.flatMap(action => {
    const spec = specAfter(action, { set: after, revisions }, inputs);
    after = { ...after, spec };
    return stepWrites(action, { context, manifests: { set, after, survivor } });
  });
  // The controller creates no PVC that a step has created.
  const created = own.flatMap(({ request: { verb, resource, name } }) =>
    verb === 'create' && resource === 'persistentvolumeclaims' ? name : [],
  );
  const caused = controllerWrites(
    { context, consul, set, after, revisions, isRecovery },
    [...roundsOf(context, loss), ...roundsOf(context, actions)],
  ).filter(({ request }) => !created.includes(request.name));
  const seen = new Set<string>();
  // A write that the run needs comes before an equal one that it can do without.
  const isOptional = (it: PlannedWrite) =>
    Number(Boolean(it.ifRejected ?? it.standsInFor));
  return [...caused, ...own, lockWrite(set.metadata.name)]
    .sort((a, b) => isOptional(a) - isOptional(b))
    .filter(({ request }) => {
      const key = JSON.stringify(request);
      return !seen.has(key) && seen.add(key);
    });
}

/**
 * What a run dry-runs again before it starts a step. Up to the point of no
 * return, that is all that remains. A maintenance operation also checks each
 * further pod that it stops or adds.
 */
export function scopeToRecheck(
  run: RepairRun,
  step: number,
): WriteScope | undefined {
  const steps = run.plan.steps.slice(step);
  const [{ action, isPointOfNoReturn }] = steps;
  const isRecovery = isQuorumRepair(run.request);
  if (!action || run.steps[step].startedAt) return undefined;
  // The restore of a backup needs no write to Kubernetes.
  if (isRestore(run.request)) return undefined;
  // The rollback of these two steps depends on admission too.
  const isHardToUndo =
    action.type === 'reserve-volumes' || action.type === 'recreate-set';
  if (isHardToUndo || (isPointOfNoReturn && !isForwardOnly(run)))
    return { steps, isRecovery };
  const changesPods =
    action.type === 'delete-pods' ||
    (action.type === 'change-set' && !action.isPaced);
  return changesPods && !isRecovery
    ? { steps: steps.slice(0, 1), isRecovery }
    : undefined;
}
