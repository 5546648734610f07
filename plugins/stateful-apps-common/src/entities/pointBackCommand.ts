import { ANNOTATION_ENTITY } from '../annotations';
import { AppRef } from '../model';
import { shellCommand } from '../lib/shell';

/**
 * The line that has a StatefulSet point back at its entities, whose owners then
 * have rights over it and are told of changes.
 *
 * @param entityRefs - all that it shall name, those that it names already among them.
 * @public
 */
export function pointBackCommand(
  { namespace, name }: AppRef,
  entityRefs: readonly string[],
): string {
  const mark = `${ANNOTATION_ENTITY}=${entityRefs.join(',')}`;
  return shellCommand`kubectl -n ${namespace} annotate statefulset ${name} --overwrite ${mark}`;
}
