import {
  AdviceSource,
  isKustomized,
  LABEL_INSTANCE,
  quote,
  StatefulSetFacts,
} from '../../common';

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
  return `${describeSource(source)}${source.isInferred ? ' (if it exists)' : ''}`;
}

/** The Application as a shell word for `argocd`. */
function applicationOf(set: StatefulSetFacts, source: AdviceSource): string {
  // A guessed name could be that of another team's Application.
  const isGuess = source.isInferred && !set.labels[LABEL_INSTANCE];
  // An Application outside Argo CD's own namespace is tracked as namespace_name.
  return quote(isGuess ? '<application>' : source.name.replace('_', '/'));
}

/** What the user must check before pausing Argo CD, because this plugin reads no Application. */
export function beforeArgoPause(
  set: StatefulSetFacts,
  source: AdviceSource,
): string {
  const check = source.isInferred
    ? `First check that the Application deploys this app: \`argocd app get ${applicationOf(set, source)}\` must show this cluster and StatefulSet ${set.namespace}/${set.name}. `
    : '';
  return `${check}Note its sync policy, to restore it afterwards. The pause aborts a running sync of the whole Application. An ApplicationSet or a self-healing parent Application reverts the pause, so prevent that first: see dist-packages/docs/helm-gitops.md#pause-gitops-sync.`;
}

/**
 * The command that pauses GitOps sync. For Argo CD, it succeeds only once no sync runs.
 *
 * @param source - from `findSource`; only Argo CD and Flux have such a command.
 */
export function pauseCommand(
  set: StatefulSetFacts,
  source: AdviceSource,
): string {
  if (source.tool !== 'Argo CD') return fluxCommand('suspend', set, source);
  const application = applicationOf(set, source);
  return [
    // Several sources require a position, and validation would render them.
    `argocd app set ${application} --sync-policy none --source-position 1 --validate=false`,
    // A retry can overwrite one termination, and `app wait` also waits for a comparison, which a broken source delays.
    `for try in $(seq 60); do out=$(argocd app terminate-op ${application} 2>&1) || break; echo "$out"; sleep 2; done`,
    `case $out in *'No operation is in progress'*) ;; *) echo "$out" >&2; false ;; esac`,
  ].join(' && ');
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
  return `Make this change in ${describeSource(source)}. It cannot be made here, even during a pause.`;
}
