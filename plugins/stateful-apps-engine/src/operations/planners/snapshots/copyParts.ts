import { listFirst, repositoryOf, StatefulSetFacts } from '../../../common';
import { AssessContext } from '../../../status/context';
import { identityAt } from '../../../status/contextQueries';
import { replicaOfClaim } from '../../../status/volumes/snapshots';
import { CopyParts } from './copyPod';
import { replicaClaims } from './replicaClaims';
import { restoreSources, RestoreTarget, whyUnusable } from './restoreSources';

/** The official images of etcd and NATS have only their own programs, and an unknown image may too. */
export function mayLackSleep({ app, workload }: StatefulSetFacts): boolean {
  const name = workload?.image?.name ?? app.provider?.id;
  return app.kind !== 'web' && (!name || /^(etcd|nats)$/i.test(name));
}

/** The first container that mounts the data, with the image that its copy runs. */
function containerOf(
  { set, inputs }: AssessContext,
  targets: readonly RestoreTarget[],
): CopyParts['container'] | undefined {
  const running = targets[0].slot.pod?.containers.filter(it => !it.init);
  const { containers = running ?? [] } =
    inputs.controllerRevisions.find(
      it => it.name === set.status.updateRevision,
    ) ?? {};
  const mounting = containers.filter(({ name }) =>
    set.templateMounts.some(
      it => it.container === name && targets.some(t => t.volume === it.volume),
    ),
  );
  const found =
    mounting.find(it => it.name === set.app.data?.container) ??
    mounting.find(it => it.name === set.workload?.image?.container) ??
    mounting[0] ??
    containers[0];
  // The present image can be what broke the app, and may not read the older files.
  const { images, revision } = targets[0].source.snapshot ?? {};
  const wrote =
    images?.[found?.name] ??
    inputs.controllerRevisions
      .find(it => it.name === revision)
      ?.containers?.find(it => it.name === found?.name)?.image;
  // The gateway allows only the app's own repository.
  const isAllowed =
    wrote && found && repositoryOf(wrote) === repositoryOf(found.image);
  const image = isAllowed ? wrote : found?.image;
  return found && image ? { name: found.name, image } : undefined;
}

/**
 * Pairs the PVCs of one replica, by default the first in the set, with their snapshots.
 *
 * @returns `undefined` if the app has no such set or snapshot.
 */
export function chooseParts(
  context: AssessContext,
  request: { snapshot: string; ordinal?: number },
):
  | (CopyParts & { lacking: string[] })
  | { why: string; result: 'fail' | 'unknown' }
  | undefined {
  const { set } = context;
  const { snapshot } = request;
  const refuse = (why: string) => ({ why, result: 'fail' as const });
  const all = restoreSources(context).filter(it => it.snapshot);
  const single = all.find(it => it.name === snapshot);
  const sources = single ? [single] : all.filter(it => it.set === snapshot);
  if (sources.length === 0) return undefined;
  const ordinals = [
    ...new Set(sources.map(it => replicaOfClaim(set, it.claim))),
  ].sort((a, b) => a - b);
  const { ordinal = ordinals[0] } = request;
  const claims = replicaClaims(context, [identityAt(context, ordinal)]);
  const targets = claims.flatMap(claim => {
    const source = sources.find(it => it.claim === claim.name);
    return source ? { ...claim, source } : [];
  });
  if (!ordinals.includes(ordinal) || targets.length === 0)
    return refuse(
      `${snapshot} has no data that ${set.name}-${ordinal} writes. It has PVC ${listFirst(sources.map(it => it.claim))}.`,
    );
  const unusable = targets.map(it => whyUnusable(context, it)).find(Boolean);
  if (unusable) return refuse(unusable);
  const container = containerOf(context, targets);
  if (!container)
    return {
      result: 'unknown',
      why: `The image of ${set.name} is unknown, because its ControllerRevision has not been read.`,
    };
  const lacking = claims.flatMap(({ name }) =>
    targets.some(it => it.name === name) ? [] : name,
  );
  return { snapshot, ordinal, targets, container, lacking };
}
