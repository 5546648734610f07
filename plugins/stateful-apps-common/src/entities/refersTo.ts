import { AppRef } from '../model';
import { StatefulSetReference } from './parseStatefulSetAnnotation';

/** @internal */
export function matchesReference(
  reference: StatefulSetReference,
  app: AppRef,
): boolean {
  return (
    reference.name === app.name &&
    reference.namespace === app.namespace &&
    (reference.cluster === undefined || reference.cluster === app.cluster)
  );
}
