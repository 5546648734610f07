import {
  parseQuantity,
  RawSet,
  RawTemplate,
  replicaPod,
} from '../../../common';
import { IdentitySlot } from '../../../status/context';
import { isLive } from '../../../status/contextQueries';
import { creationOf, PlannedWrite } from '../../steps/writes/PlannedWrite';
import { claimGrowth, podGrowth } from '../../steps/writes/quotas';
import { replicaClaimManifests } from '../../steps/writes/setChanges';
import { hasNothingToLose } from '../prechecks/canStart';
import { nextRevision } from '../prechecks/startBlockers';
import { isUp, JudgedApp, Round } from '../Round';

/** The app, and its StatefulSet before and after a plan. */
interface ControllerCase extends JudgedApp {
  set: RawSet;
  after: RawSet;
  /** The pod templates of earlier revisions, by name. */
  revisions: ReadonlyMap<string, RawTemplate>;
  /** Whether the plan replaces the last copies of the data, so that every new pod is needed. */
  isRecovery: boolean;
}

const NOTHING_STOPS = 'No working pod is stopped, but the replica stays down.';

function isHarmless(app: ControllerCase, round: Round): boolean {
  return !app.isRecovery && hasNothingToLose(app, round);
}

function memoryLimitIn(
  { spec }: RawSet,
  container?: string,
): number | undefined {
  const pod = spec.template.spec;
  const owner = container
    ? pod.containers.find(it => it.name === container)
    : pod;
  return parseQuantity(owner?.resources?.limits?.memory);
}

function predecessorsOf(
  app: ControllerCase,
  slots: readonly IdentitySlot[],
): PlannedWrite['predecessors'] {
  return slots.flatMap(slot => {
    if (!isUp(app, slot)) return [];
    const { name: pod, memoryLimitBytes, containers } = slot.pod!;
    return [
      { pod, container: undefined, memoryLimitBytes },
      ...containers.map(it => ({
        pod,
        container: it.name,
        memoryLimitBytes: it.memoryLimitBytes,
      })),
    ].filter(
      ({ container }) =>
        memoryLimitIn(app.set, container) ===
        memoryLimitIn(app.after, container),
    );
  });
}

/** Pods of one template meet the same rules, so one replaced and one added pod stand for all. */
function podCreations(
  app: ControllerCase,
  rounds: readonly Round[],
): PlannedWrite[] {
  const { context, after, revisions } = app;
  const { set } = context;
  const revisionOf = (round: Round, ordinal: number) =>
    round.revision ? set.status.updateRevision : nextRevision(set, ordinal);
  const groups = new Map<string, Array<{ round: Round; slot: IdentitySlot }>>();
  for (const round of rounds) {
    for (const slot of round.started) {
      const key = `${revisionOf(round, slot.ordinal)} ${Boolean(slot.pod)}`;
      groups.set(key, [...(groups.get(key) ?? []), { round, slot }]);
    }
  }
  return [...groups.values()].map(group => {
    const [{ round, slot }] = group;
    const revision = revisionOf(round, slot.ordinal);
    // A partition holds a replica at the earlier revision.
    const held =
      revision !== set.status.updateRevision && revisions.get(revision ?? '');
    const template = held || after.spec.template;
    const end = set.startOrdinal + (after.spec.replicas ?? set.replicas);
    const alike = context.slots.filter(
      ({ pod, ordinal }) =>
        pod && ordinal < end && revisionOf(round, ordinal) === revision,
    );
    const slots = group.map(it => it.slot);
    const write: PlannedWrite = {
      request: creationOf(
        'pods',
        replicaPod(after, template, slot.ordinal, revision),
      ),
      isByController: true,
      ...(context.inputs.change?.update && { createsAccount: true }),
      ...(slot.pod && {
        replaces: alike.length,
        predecessors: predecessorsOf(app, slots),
      }),
    };
    if (group.every(it => isHarmless(app, it.round)))
      return { ...write, ifRejected: NOTHING_STOPS };
    if (!slot.pod)
      return { ...write, growth: podGrowth(template, slots.length) };
    // Only pods of the present template are known to free what that template asks for.
    const current = slots.filter(
      it => it.pod?.revision === set.status.updateRevision,
    );
    const isShrinking = end < set.startOrdinal + set.replicas;
    return isShrinking
      ? write
      : {
          ...write,
          growth: podGrowth(template, current.length, app.set.spec.template),
        };
  });
}

function claimCreations(app: ControllerCase, round: Round): PlannedWrite[] {
  const { context, after } = app;
  if (!isLive(context, 'persistentvolumeclaims')) return [];
  return round.started
    .flatMap(({ name }) => replicaClaimManifests(after, name))
    .flatMap((claim): PlannedWrite[] => {
      const request = creationOf('persistentvolumeclaims', claim);
      const write = { request, isByController: true as const };
      const found = context.claims.get(request.name);
      if (found) {
        const isReplaced =
          found.deletionTimestamp || round.deletedClaims.includes(found.name);
        return isReplaced ? [{ ...write, replaces: 1 }] : [];
      }
      // `add-storage` has prepared a PVC that is not yet the app's.
      if (context.inputs.storage?.claims.some(it => it.name === request.name))
        return [];
      return isHarmless(app, round)
        ? [{ ...write, ifRejected: NOTHING_STOPS }]
        : [{ ...write, growth: claimGrowth(context, claim) }];
    });
}

/** A rejected deletion destroys nothing, so it never refuses a plan. */
function deletions(round: Round): PlannedWrite[] {
  if (!round.isRolling && round.replicas === undefined) return [];
  return [
    ...round.stopped
      .filter(it => it.pod)
      .map(({ name }) => ({ resource: 'pods' as const, name })),
    ...round.releasedClaims.map(name => ({
      resource: 'persistentvolumeclaims' as const,
      name,
    })),
  ].map(object => ({
    request: { verb: 'delete', ...object },
    isByController: true,
    ifRejected:
      'Kubernetes deletes it under its own identity, which the rule may exempt. Otherwise it stays.',
  }));
}

/** The writes with which Kubernetes' controllers follow the effects of a plan. */
export function controllerWrites(
  app: ControllerCase,
  allRounds: readonly Round[],
): PlannedWrite[] {
  const rounds = allRounds.filter(it => !it.isInPlace);
  return [
    ...podCreations(app, rounds),
    ...rounds.flatMap(it => [...claimCreations(app, it), ...deletions(it)]),
  ];
}
