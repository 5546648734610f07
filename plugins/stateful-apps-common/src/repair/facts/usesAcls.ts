import { completedSet } from '../../assess/completedSet';
import { AppInputs } from '../../model';

/** Whether the servers enforce, report or last reported ACLs, or else the manifest enables them. @public */
export function usesAcls(inputs: AppInputs): boolean {
  return (
    completedSet(inputs).app.consul?.acl === true ||
    [...inputs.probes.values()].some(
      probe =>
        probe.kind === 'consul' &&
        (probe.config?.acl || probe.errors.some(({ kind }) => kind === 'acl')),
    )
  );
}
