import { ActionContext } from './ActionContext';
import { objectRef } from './objectRef';

/** What is read of a pod's own object. */
export interface PodObject {
  metadata: {
    uid: string;
    labels?: Record<string, string>;
    deletionTimestamp?: string;
  };
  spec: Record<string, any> & { containers: Array<Record<string, any>> };
  status?: {
    podIP?: string;
    phase?: string;
    containerStatuses?: Array<{
      name: string;
      containerID?: string;
      state?: { running?: object; waiting?: { message?: string } };
    }>;
  };
}

/** A pod as the API server has it at this moment, which may be a second ahead of what is watched. */
export async function readPod(
  context: ActionContext,
  name: string,
): Promise<PodObject | undefined> {
  const { gateway, signal } = context;
  const ref = objectRef(context, 'pods', name);
  return (await gateway.getObject(ref, { signal })) as PodObject | undefined;
}
