import { isKustomized } from '../kubernetes/annotateCommand';
import { quote } from '../lib/shell';
import { AdviceSource, StatefulSetFacts } from '../model';

const KINDS: Record<Exclude<AdviceSource['tool'], 'Operator'>, string> = {
  'Argo CD': 'Application',
  Flux: 'source',
  Helm: 'release',
};

/** For example "Argo CD's Application shop". */
export function describeSource({ tool, name }: AdviceSource): string {
  if (tool === 'Operator') return name.replace('/', ' ');
  const owner = tool === 'Flux' ? 'Flux’s' : `${tool}’s`;
  return `${owner} ${KINDS[tool]} ${name}`;
}

/**
 * The command that pauses or resumes GitOps sync.
 *
 * @param source - from `findSource`; only Argo CD and Flux have such a command.
 */
export function syncCommand(
  verb: 'suspend' | 'resume',
  set: StatefulSetFacts,
  { tool, name }: AdviceSource,
): string {
  if (tool === 'Argo CD') {
    // An Application outside Argo CD's own namespace is tracked as
    // namespace_name.
    const application = quote(name.replace('_', '/'));
    const policy = verb === 'suspend' ? 'none' : 'automated';
    return `argocd app set ${application} --sync-policy ${policy}`;
  }
  const kind = isKustomized(set) ? 'kustomization' : 'helmrelease';
  const [object, namespace] = name.split('/').reverse();
  const where = namespace ? ` -n ${quote(namespace)}` : '';
  return `flux ${verb} ${kind} ${quote(object)}${where}`;
}

/** The fix for a change that conflicts with a field that the source applies. */
export function changeThere(source: AdviceSource): string {
  return `Make this change in ${describeSource(
    source,
  )}. It cannot be made here, even during a pause.`;
}
