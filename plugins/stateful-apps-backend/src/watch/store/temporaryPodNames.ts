import {
  copyPodName,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { checkPodOf } from '@stateful-apps/engine/operations';

/** The rescue pod and the scratch pod that an operation can create. */
export function temporaryPodNames(set: StatefulSetFacts): string[] {
  return [`${set.name}-rescue`, checkPodOf(set).rescuePod];
}

/** How the names of an app's rehearsal pods begin. */
export function rehearsalPodPrefix(app: string): string {
  return `${app.slice(0, 44).replace(/[^a-z0-9]+/g, '-')}-rehearsal-`;
}

/** Whether a pod's name has the form of any app's temporary pod. */
export function mayBeTemporary(name: string): boolean {
  return /-(?:copy|rescue|upgrade-check|rehearsal-\w+)$/.test(name);
}

/** The watch on pods omits temporary pods, so their events go by name. */
export function isTemporaryPodOf(set: StatefulSetFacts, name: string): boolean {
  return (
    temporaryPodNames(set).includes(name) ||
    name === copyPodName(set.name) ||
    name.startsWith(rehearsalPodPrefix(set.name))
  );
}
