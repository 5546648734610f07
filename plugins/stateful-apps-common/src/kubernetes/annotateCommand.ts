import { shellCommand } from '../lib/shell';

/**
 * The command that sets an annotation of a StatefulSet. Flux removes at its next
 * sync what kubectl has set, unless the field manager is this one.
 *
 * @param set - Facts have the `labels`, and a view has the `source`.
 * @param assignment - `key=value`, already quoted for the shell.
 * @internal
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
  const isFlux =
    set.source?.tool === 'Flux' ||
    set.labels?.['kustomize.toolkit.fluxcd.io/name'];
  return [
    shellCommand`kubectl -n ${set.namespace} annotate statefulset ${set.name} --overwrite`,
    ...(isFlux ? ['--field-manager=flux-client-side-apply'] : []),
    assignment,
  ].join(' ');
}
