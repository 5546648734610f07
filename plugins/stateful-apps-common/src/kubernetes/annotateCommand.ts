import { shellCommand } from '../lib/shell';

/** At its next sync, a Kustomization removes what kubectl has set under any other field manager. */
const KEPT_BY_FLUX = '--field-manager=flux-client-side-apply';

/** Whether a Flux Kustomization applies the object. */
export function isKustomized({
  labels,
}: {
  labels?: Readonly<Record<string, string>>;
}): boolean {
  return Boolean(labels?.['kustomize.toolkit.fluxcd.io/name']);
}

/**
 * The command that sets an annotation of a StatefulSet, so that a sync keeps it.
 *
 * @param set - Facts have the `labels`, and a view has the `source`.
 * @param assignment - `key=value`, already quoted for the shell.
 */
export function annotateCommand(
  set: {
    namespace?: string;
    name: string;
    labels?: Readonly<Record<string, string>>;
    source?: { tool: string };
  },
  assignment: string,
): string {
  const isFlux = set.source?.tool === 'Flux' || isKustomized(set);
  return [
    shellCommand`kubectl -n ${set.namespace} annotate statefulset ${set.name} --overwrite`,
    ...(isFlux ? [KEPT_BY_FLUX] : []),
    assignment,
  ].join(' ');
}
