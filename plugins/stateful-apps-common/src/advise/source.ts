import { LABEL_INSTANCE } from '../annotations';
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

/** Names a source in a task, where an inferred Application may not exist. */
export function nameSource(source: AdviceSource): string {
  return `${describeSource(source)}${
    source.isInferred ? ' (if it exists)' : ''
  }`;
}

/** Pausing overwrites the sync policy, and this plugin reads no Application. */
export const BEFORE_ARGO_PAUSE =
  'Note its sync policy before you pause it, to restore it afterwards. An ApplicationSet or a self-healing parent Application reverts the pause, so prevent that first: see dist-packages/docs/helm-gitops.md#pause-gitops-sync.';

/**
 * The command that pauses GitOps sync.
 *
 * @param source - from `findSource`; only Argo CD and Flux have such a command.
 */
export function pauseCommand(
  set: StatefulSetFacts,
  source: AdviceSource,
): string {
  if (source.tool !== 'Argo CD') return fluxCommand('suspend', set, source);
  // A guessed name could be that of another team's Application.
  const isGuess = source.isInferred && !set.labels[LABEL_INSTANCE];
  // An Application outside Argo CD's own namespace is tracked as namespace_name.
  const application = isGuess ? '<application>' : source.name.replace('_', '/');
  return `argocd app set ${quote(application)} --sync-policy none`;
}

/** Flux keeps its settings during a pause, so only Flux has a command that resumes. */
export function fluxCommand(
  verb: 'suspend' | 'resume',
  set: StatefulSetFacts,
  { name }: AdviceSource,
): string {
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
