import { AdviceSource, StatefulSetFacts } from '../../model';
import { quote } from '../../lib/shell';

/**
 * The line by which a tool leaves alone what it makes.
 *
 * @param source - as `findSource` gives it for the set; only Argo CD and Flux have such a command.
 * @internal
 */
export function pauseCommand(
  { labels }: StatefulSetFacts,
  { tool, name }: AdviceSource,
): string {
  if (tool === 'Argo CD') {
    // One outside of Argo CD's own namespace is marked as namespace_name.
    const application = quote(name.replace('_', '/'));
    return `argocd app set ${application} --sync-policy none`;
  }
  const kind = labels['kustomize.toolkit.fluxcd.io/name']
    ? 'kustomization'
    : 'helmrelease';
  const [object, namespace] = name.split('/').reverse();
  const where = namespace ? ` -n ${quote(namespace)}` : '';
  return `flux suspend ${kind} ${quote(object)}${where}`;
}
