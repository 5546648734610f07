import { StatefulSetFacts } from '../../model';
import { shellCommand } from '../../lib/shell';

/** The name by which the API server knows whoever types the line; without it nothing is said. */
const WHO = `who=$(kubectl auth whoami -o jsonpath='{.status.userInfo.username}')`;

/**
 * The line by which a person gives their word on a StatefulSet, under their name.
 *
 * @param words - as a shell reads them; the name follows.
 * @internal
 */
export function annotateCommand(
  { namespace, name }: StatefulSetFacts,
  annotation: string,
  words: string,
): string {
  const annotate = shellCommand`kubectl -n ${namespace} annotate statefulset ${name} --overwrite ${annotation}`;
  return `${WHO} && ${annotate}=${words}"$who"`;
}
