import {
  isOurs,
  KubernetesObject,
  TriedChange,
} from '@stateful-apps/backstage-plugin-common';
import {
  CreateGateway,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { readKubeObject } from '../write/KubeObject';
import { gatewayRef, objectRef } from '../write/objectRefs';
import { desiredObject } from '../write/objects';

/** Asks the API server what it would make of an object of ours that stands; `undefined` for others. */
export async function dryRunChange(
  gateway: CreateGateway,
  { cluster, name: app }: { cluster: string; name: string },
  object: KubernetesObject | undefined,
  found: unknown,
): Promise<TriedChange | undefined> {
  if (!object || !isOurs(found, app)) return undefined;
  try {
    const standing = readKubeObject(found);
    const after = await gateway.applyObject(
      gatewayRef(cluster, objectRef(object)),
      desiredObject(object, standing),
      { dryRun: true },
    );
    return { after };
  } catch (error) {
    if (!(error instanceof GatewayError)) throw error;
    const { reason, message } = error;
    const refused =
      reason === 'conflict' || reason === 'invalid' ? reason : 'other';
    return { refused, message };
  }
}
