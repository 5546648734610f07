import {
  asRecord,
  cleanText,
  LABEL_INSTANCE,
  LABEL_MANAGED_BY,
  nameObject,
  ObjectRef,
  PreflightCheckName,
  PreflightFinding,
} from '../../common';
import { markedSource } from '../../status/source/findSource';
import { PreflightFacts, TriedChange } from './PreflightFacts';

/**
 * Whether an object is not being deleted. A terminating object does not block a
 * new app, because Kubernetes reuses its name only after it is gone.
 */
export function isNotTerminating({
  deletionTimestamp,
}: {
  deletionTimestamp?: string;
}): boolean {
  return deletionTimestamp === undefined;
}

/**
 * Whether a StatefulSet with the app's name exists. If not, the app is new, and
 * its other objects are leftovers.
 */
export function statefulSetExists({
  objects,
}: Pick<PreflightFacts, 'objects'>): boolean {
  return objects.some(
    ({ object, state }) => object.kind === 'StatefulSet' && state === 'present',
  );
}

/** Describes an object's manager, from its labels. */
function ownerOf(found: unknown): string {
  const metadata = asRecord(asRecord(found)?.metadata);
  const labels = asRecord(metadata?.labels) ?? {};
  const manager = labels[LABEL_MANAGED_BY];
  const instance = labels[LABEL_INSTANCE];
  if (typeof manager !== 'string') return 'and was not created by this plugin';
  const app = typeof instance === 'string' ? ` for ${instance}` : '';
  return `and is managed by ${cleanText(`${manager}${app}`, 128)}`;
}

/** The refusal to change an object that belongs to something else. */
export function foreignFinding(
  check: PreflightCheckName,
  object: ObjectRef,
  found: unknown,
): PreflightFinding {
  const source = markedSource(asRecord(asRecord(found)?.metadata) ?? {});
  return {
    check,
    level: 'refusal',
    sentence: `${nameObject(object)} exists ${ownerOf(found)}, so it is not modified.`,
    next: `Choose another name for the app, or ${
      source ? `change that object in ${source.tool}` : 'remove that object'
    }.`,
  };
}

/** The fix for a change that the API server rejected. */
export function afterRefusal(
  reason: Extract<TriedChange, { refused: unknown }>['refused'],
  kind: string,
): string {
  switch (reason) {
    case 'conflict':
      return 'Conflicts are not forced. Revert the other change, or request the current values.';
    case 'invalid':
      return kind === 'StatefulSet'
        ? 'Some StatefulSet fields are immutable. Keep their current values, or back up the app and recreate it: deleting it destroys all data that is not on a retained PVC. Argo CD or an operator can delete that too: first read dist-packages/docs/helm-gitops.md#recreate-a-statefulset.'
        : 'Change the input to values that the API server accepts.';
    default:
      return 'Retry once the cluster responds.';
  }
}
