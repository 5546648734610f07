import {
  diffObject,
  LABEL_MANAGED_BY,
  MANAGED_BY,
  ObjectChange,
} from '@stateful-apps/backstage-plugin-common';
import { CreateGateway } from '@stateful-apps/backstage-plugin-node';
import { gatewayRef, objectRef } from './objectRefs';
import { createOnly } from './objects';

/** Makes a namespace that does not exist; one that does is never written. */
export async function writeNamespace(options: {
  gateway: CreateGateway;
  cluster: string;
  name: string;
  dryRun: boolean;
}): Promise<ObjectChange> {
  const { gateway, cluster, name, dryRun } = options;
  const namespace = {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name, labels: { [LABEL_MANAGED_BY]: MANAGED_BY } },
  };
  const object = objectRef(namespace);
  const after = await gateway.applyObject(
    gatewayRef(cluster, object),
    createOnly(namespace),
    { dryRun },
  );
  return { object, change: 'created', diff: diffObject(undefined, after) };
}
