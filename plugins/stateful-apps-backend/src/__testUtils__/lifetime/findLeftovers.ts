import { AppView, LABEL_HELD } from '@stateful-apps/backstage-plugin-common';
import { LifetimeStage } from './LifetimeStage';

/** What operations have left in the namespace of a healthy app. */
export async function findLeftovers(
  stage: LifetimeStage,
  view: AppView,
): Promise<string[]> {
  const listed = JSON.stringify([view.identities, view.leftoverClaims]);
  const checks: Record<
    Parameters<LifetimeStage['list']>[0],
    (object: any) => unknown
  > = {
    statefulsets: ({ spec: { updateStrategy } }) =>
      updateStrategy.type === 'OnDelete' ||
      updateStrategy.rollingUpdate?.partition,
    pods: ({ metadata }) =>
      !metadata.ownerReferences?.some((it: any) => it.controller) &&
      !metadata.deletionTimestamp,
    services: ({ spec }) => spec.selector[LABEL_HELD],
    persistentvolumeclaims: ({ metadata }) =>
      String(metadata.finalizers).includes('stateful-apps') ||
      (!metadata.deletionTimestamp &&
        (metadata.name.includes('-staged-') ||
          !listed.includes(`"${metadata.name}"`))),
    persistentvolumes: ({ spec }) =>
      spec.claimRef?.namespace === stage.ref.namespace &&
      spec.persistentVolumeReclaimPolicy === 'Retain',
  };
  const found: string[] = [];
  for (const resource of Object.keys(checks) as Array<keyof typeof checks>)
    for (const object of (await stage.list(resource)).filter(checks[resource]))
      found.push(`${resource}/${object.metadata.name}`);
  return found;
}
