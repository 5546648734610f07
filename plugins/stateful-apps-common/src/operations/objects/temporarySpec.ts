import type { Container, PodSpec } from 'kubernetes-types/core/v1';
import {
  CONTAINER_FIELDS,
  pickFields,
  POD_FIELDS,
} from '../../kubernetes/project/podSettings';

/** Labels a pod with the ID of its repair or rehearsal. No selector uses it. */
export const LABEL_RESCUE = 'stateful-apps.io/rescue';

/** Some policies require a limit. A smaller one could evict a rescue pod, whose archive can hold 64 GiB. It reserves nothing. */
export const SCRATCH_DIR = { sizeLimit: '64Gi' };

/**
 * Probes for the policies that require them, some of which reject equal ones. No
 * pod lives to reach the threshold, so they stop nothing, even if the image lacks the command.
 */
export function harmlessProbes(
  command: string,
): Pick<Container, 'startupProbe' | 'readinessProbe' | 'livenessProbe'> {
  const every = (periodSeconds: number) => ({
    exec: { command: [command] },
    periodSeconds,
    timeoutSeconds: 5,
    failureThreshold: 1_000_000,
  });
  return {
    startupProbe: every(2),
    readinessProbe: every(10),
    livenessProbe: every(60),
  };
}

/** Completes a spec with probes, and with the listed fields of the app's pod and of its container of the same name. */
export function temporarySpec(
  like: (PodSpec & { resources?: object }) | undefined,
  spec: PodSpec,
): PodSpec {
  return {
    ...pickFields(like, POD_FIELDS),
    automountServiceAccountToken: false,
    enableServiceLinks: false,
    terminationGracePeriodSeconds: 1,
    ...spec,
    containers: spec.containers.map(container => ({
      ...pickFields(
        like?.containers.find(it => it.name === container.name),
        CONTAINER_FIELDS,
      ),
      ...harmlessProbes('true'),
      ...container,
    })),
  };
}
