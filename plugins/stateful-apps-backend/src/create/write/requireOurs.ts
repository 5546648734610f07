import {
  isOurs,
  nameObject,
  ObjectRef,
} from '@stateful-apps/backstage-plugin-common';

import { KubeObject } from './KubeObject';
import { WriteProblem } from './WriteProblem';

/** Looked at again right before each write: between the preflight and now somebody else may have come. */
export function requireManaged(
  object: ObjectRef,
  standing: KubeObject,
  app: string,
): void {
  if (isOurs(standing, app)) return;
  throw new WriteProblem(
    object,
    `${nameObject(object)} is not of the app ${app}, and is left as it is.`,
    `Rename or remove it if nobody needs it, or choose another name for the app; then ask again.`,
  );
}
