import { TemporaryPod } from '@stateful-apps/engine/operations';

interface ContainerState {
  running?: object;
  waiting?: { reason?: string; message?: string };
  terminated?: { exitCode: number; reason?: string; message?: string };
}

/** The fields of a pod that repairs and rehearsals read. */
export interface PodObject {
  metadata: {
    uid: string;
    labels?: Record<string, string>;
    deletionTimestamp?: string;
  };
  spec: TemporaryPod['spec'];
  status?: {
    podIP?: string;
    phase?: string;
    message?: string;
    conditions?: Array<{ type: string; message?: string }>;
    containerStatuses?: Array<{
      name: string;
      containerID?: string;
      state?: ContainerState;
    }>;
  };
}

/** Finds the container by name, because admission can add others before it. */
export function containerState(
  pod: PodObject | undefined,
  name: string,
): ContainerState {
  return (
    pod?.status?.containerStatuses?.find(it => it.name === name)?.state ?? {}
  );
}
