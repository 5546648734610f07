import {
  AppEndpoint,
  AppKindName,
  AppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  isOurs,
  MemberProbe,
  PodFacts,
  ProviderProbe,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';

/** The result of probing a target of any kind. */
export type Probe = MemberProbe | ProviderProbe;

/** Whether the probe keeps facts of an earlier one. */
export function isShort(probe: Probe): boolean {
  return probe.kind === 'consul' && probe.fullAt !== undefined;
}

/** A pod whose server can be probed. */
export interface ProbeTarget {
  ref: AppRef;
  kind: AppKindName;
  /** Kind `other`: the ID of the member health provider. */
  provider?: string;
  pod: string;
  podUid: string;
  endpoint: AppEndpoint;
  /** Set if this plugin created the app. */
  isCreated?: boolean;
}

/** The pods of a StatefulSet that have an IP and a running server container. */
export function probeTargets(
  ref: AppRef,
  { app, labels }: StatefulSetFacts,
  pods: PodFacts[],
): ProbeTarget[] {
  const { kind, endpoint, provider } = app.candidate ?? app;
  const isQueried = provider ? !provider.accessProblem : kind !== 'other';
  if (!isQueried || !endpoint) return [];
  const common = {
    ref,
    kind,
    endpoint,
    ...(provider && { provider: provider.id }),
    ...(isOurs({ metadata: { labels } }, ref.name) && { isCreated: true }),
  };
  return pods
    .filter(pod => pod.owner && pod.podIP && runs(pod, endpoint.container))
    .map(pod => ({ ...common, pod: pod.name, podUid: pod.uid }));
}

function runs(pod: PodFacts, container: string): boolean {
  return pod.containers.some(
    ({ name, state }) => name === container && state === 'running',
  );
}
