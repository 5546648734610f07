import { AssessContext } from '../../../status/context';
import { adviseRecreation } from '../../../status/source/adviseRecreation';
import { findSource } from '../../../status/source/findSource';

/** How to give the PVC template the size of the expanded volumes. */
export function adviseAlignment(context: AssessContext): string {
  const { sentence } = adviseRecreation(
    context,
    findSource(context.set)
      ? 'Do not change only the size in the source: the sync would fail, and forcing it can delete the pods. If the source lacks anything in the live pod template, such as the annotation of a restart, all pods are replaced. Follow dist-packages/docs/helm-gitops.md#grow-a-disk.'
      : 'Recreate the StatefulSet with --cascade=orphan and the new size. No pod restarts.',
  );
  const { owner } = context.set;
  return owner
    ? `Aligning the template requires a new StatefulSet. ${sentence} After you change the size in ${owner.kind} ${owner.name}, check its conditions: an operator may reject a size that the PVCs already have, and then apply no further change.`
    : `Aligning the template is optional, and requires a new StatefulSet. ${sentence}`;
}
