import type {
  PodSecurityContext,
  SecurityContext,
} from 'kubernetes-types/core/v1';
import { PodSecurity } from '../model';

/** What Pod Security `restricted` requires of every container. */
export const RESTRICTED_CONTAINER: SecurityContext = {
  allowPrivilegeEscalation: false,
  capabilities: { drop: ['ALL'] },
};

/**
 * What Pod Security `restricted` requires of a pod. With `arbitrary-uid` the
 * IDs are left to admission, because OpenShift rejects any outside the
 * namespace's range.
 */
export function restrictedPod(
  podSecurity: PodSecurity | undefined,
  image: { user: number; group: number },
): PodSecurityContext {
  return {
    runAsNonRoot: true,
    ...(podSecurity !== 'arbitrary-uid' && {
      runAsUser: image.user,
      runAsGroup: image.group,
      fsGroup: image.group,
    }),
    seccompProfile: { type: 'RuntimeDefault' },
  };
}

/**
 * The `podSecurity` option for an action's input. `default` is omitted, so the
 * request is the same as one that does not name the option.
 */
export function resolvePodSecurity(
  choice: PodSecurity | 'default' | undefined,
): { podSecurity?: PodSecurity } {
  return choice && choice !== 'default' ? { podSecurity: choice } : {};
}
