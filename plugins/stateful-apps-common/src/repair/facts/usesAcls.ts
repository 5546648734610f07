import { AppInputs } from '../../model';

/** Whether the manifest enables ACLs, or any running server reports or enforces them. @public */
export function usesAcls({ statefulSet, probes }: AppInputs): boolean {
  return (
    statefulSet.app.consul?.acl === true ||
    [...probes.values()].some(
      probe =>
        probe.kind === 'consul' &&
        (probe.config?.acl || probe.errors.some(({ kind }) => kind === 'acl')),
    )
  );
}
