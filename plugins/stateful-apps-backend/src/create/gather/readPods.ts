import {
  AppRef,
  Known,
  PodFacts,
  projectObject,
} from '@stateful-apps/backstage-plugin-common';
import { CreateGateway } from '@stateful-apps/backstage-plugin-node';
import { clusterErrorMessage } from './messageOf';

/**
 * The pods that carry the label by which the app will find its own. They are
 * asked for, as the watches keep none of Deployments and DaemonSets.
 */
export async function readPods(
  gateway: CreateGateway,
  { cluster, namespace, name }: AppRef,
  signal: AbortSignal | undefined,
): Promise<Known<PodFacts>> {
  try {
    const found = await gateway.listObjects(
      { cluster, resource: 'pods', namespace, labels: { app: name } },
      { signal },
    );
    return {
      known: true,
      items: found.flatMap(raw => projectObject('pods', raw) ?? []),
    };
  } catch (error) {
    return { known: false, message: clusterErrorMessage(error) };
  }
}
