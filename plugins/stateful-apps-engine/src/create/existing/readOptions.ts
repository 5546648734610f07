import type { PodSpec, ResourceRequirements } from 'kubernetes-types/core/v1';
import {
  ANNOTATION_BACKUP_SCHEDULE,
  AppOptions,
  ClaimInput,
  ConsulChoices,
  generatePage,
  gossipSecret,
  KubernetesObject,
  LABEL_NAME,
  NginxChoices,
  NginxOptions,
  PodSecurity,
  readAgentOptions,
  readPodOptions,
  resolveClaim,
  resolveConsulOptions,
  resolveNginxOptions,
  ResourceOptions,
  SetObject,
  typedPage,
} from '../../common';

/** An app that this plugin created, as the API server has it. @internal */
export interface ExistingApp {
  set: SetObject;
  /** nginx: the data of the ConfigMap with the pages. */
  pages?: Record<string, string>;
  /** nginx: its ConfigMaps. */
  configMaps?: KubernetesObject[];
  /** The StorageClasses of its PVCs. */
  storageClasses?: string[];
  /** Consul: the setting of its governing Service. */
  publishNotReadyAddresses?: boolean;
  /** nginx: whether it has a PodDisruptionBudget from this plugin. */
  hasBudget?: boolean;
}

export function podSpecOf(set: SetObject): PodSpec {
  return set.spec!.template.spec!;
}

export function byName<T extends { name: string }>(
  list: readonly T[] | undefined,
  name: string,
): T | undefined {
  return list?.find(it => it.name === name);
}

function readResources(found: ResourceRequirements = {}): ResourceOptions {
  const resources: ResourceOptions = {};
  for (const side of ['requests', 'limits'] as const) {
    const { cpu, memory } = found[side] ?? {};
    if (cpu || memory)
      resources[side] = { ...(cpu && { cpu }), ...(memory && { memory }) };
  }
  return resources;
}

function readClaim({ spec }: SetObject): NginxOptions['volume'] | undefined {
  const claim = spec?.volumeClaimTemplates?.[0]?.spec;
  return (
    claim &&
    resolveClaim({
      storageClass: claim.storageClassName,
      size: claim.resources?.requests?.storage,
      accessMode: claim.accessModes?.[0] as ClaimInput['accessMode'],
    })
  );
}

function readAntiAffinity({
  affinity,
}: PodSpec): ConsulChoices['antiAffinity'] {
  const rules = affinity?.podAntiAffinity;
  const [required] =
    rules?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  const [preferred] =
    rules?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  if (required) return { type: 'required', topologyKey: required.topologyKey };
  return preferred
    ? { type: 'preferred', topologyKey: preferred.podAffinityTerm.topologyKey }
    : { type: 'off' };
}

function readPodSecurity({
  securityContext,
}: PodSpec): PodSecurity | undefined {
  if (!securityContext?.runAsNonRoot) return undefined;
  return securityContext.runAsUser === undefined
    ? 'arbitrary-uid'
    : 'restricted';
}

function readConsul(set: SetObject): ConsulChoices {
  const pod = podSpecOf(set);
  const { replicas, minReadySeconds, podManagementPolicy } = set.spec!;
  const {
    args = [],
    lifecycle,
    readinessProbe,
  } = byName(pod.containers, 'consul')!;
  const podSecurity = readPodSecurity(pod);
  // Nothing records the preset. These are its only effects on the StatefulSet.
  const isRecommended = podSecurity && minReadySeconds;
  const gossip = byName(pod.volumes, 'gossip')?.secret?.secretName;
  return {
    preset: isRecommended ? 'recommended' : 'course',
    servers: replicas,
    ...readAgentOptions(args),
    persistence: readClaim(set) ?? {
      type: byName(pod.volumes, 'data') ? 'emptyDir' : 'none',
    },
    antiAffinity: readAntiAffinity(pod),
    leave: {
      enabled: lifecycle?.preStop !== undefined,
      gracePeriodSeconds: pod.terminationGracePeriodSeconds,
    },
    gossipEncryption: gossip !== undefined,
    gossipSecret:
      gossip === gossipSecret(set.metadata.name) ? undefined : gossip,
    tls: byName(pod.volumes, 'tls') !== undefined,
    acls: byName(pod.volumes, 'acl') !== undefined,
    readinessProbe: readinessProbe !== undefined,
    podManagementPolicy:
      podManagementPolicy === 'Parallel' ? 'Parallel' : 'OrderedReady',
    minQuorum: Number(/min_quorum = (\d+)/.exec(args.join())?.[1] ?? 0),
    backupSchedule: set.metadata.annotations?.[ANNOTATION_BACKUP_SCHEDULE],
    podSecurity:
      isRecommended && podSecurity === 'restricted' ? undefined : podSecurity,
  };
}

/** Includes the pages of replicas that were scaled away. */
function readHtml({ set, pages = {} }: ExistingApp): NginxChoices['html'] {
  const { env, image } = byName(podSpecOf(set).initContainers, 'html') ?? {};
  const repository = byName(env, 'REPOSITORY')?.value;
  const ref = byName(env, 'REF')?.value;
  if (repository)
    return { source: 'git', repository, ...(ref !== 'HEAD' && { ref }), image };
  const typed = Object.entries(pages)
    .filter(
      ([ordinal, page]) =>
        /^\d+$/.test(ordinal) &&
        page !== generatePage({ ...set.metadata, ordinal: Number(ordinal) }),
    )
    .map(([ordinal, page]) => [ordinal, typedPage(page)]);
  return typed.length > 0
    ? { source: 'inline', pages: Object.fromEntries(typed) }
    : { source: 'generated' };
}

/**
 * The current settings of an app. They are read from its objects, because a
 * stored request would miss every operation and `kubectl` command since.
 *
 * @returns `undefined` if the StatefulSet no longer has the app's container.
 * @internal
 */
export function readOptions(app: ExistingApp): AppOptions | undefined {
  const { set } = app;
  const kind = set.metadata.labels?.[LABEL_NAME];
  const pod = set.spec?.template?.spec;
  const container = byName(pod?.containers, kind ?? '');
  if (!pod || !container) return undefined;
  const shared = {
    ...readPodOptions(set),
    image: container.image,
    resources: readResources(container.resources),
    imagePullSecrets: pod.imagePullSecrets?.flatMap(({ name }) => name ?? []),
  };
  if (kind === 'consul')
    return resolveConsulOptions({
      ...shared,
      ...readConsul(set),
      publishNotReadyAddresses: app.publishNotReadyAddresses,
    });
  return resolveNginxOptions({
    ...shared,
    replicas: set.spec?.replicas,
    html: readHtml(app),
    volume: readClaim(set) ?? { type: 'emptyDir' },
    podSecurity: readPodSecurity(pod),
  });
}
