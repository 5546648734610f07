import type { PersistentVolumeClaim } from 'kubernetes-types/core/v1';
import {
  AppManifests,
  AppOptions,
  ConsulInput,
  consulInputSchema,
  CreateAppRequest,
  fill,
  HTML_VOLUMES,
  isGiven,
  isProtected,
  LABEL_GOSSIP_KEY,
  nginxInputSchema,
  POD_OPTIONS,
  protectClaims,
  setOf,
} from '../../common';

/** On a PVC: the settings that its app was created with. They outlive the StatefulSet. */
const ANNOTATION_CREATED_WITH = 'stateful-apps.io/created-with';

/**
 * PVC templates are immutable, so the record misses later changes. Outdated
 * pages would overwrite newer ones, the PVCs show the size of the app, and
 * company settings follow the present rules.
 */
const UNRECORDED: readonly string[] = [
  ...['kind', 'html', 'persistence', 'volume'],
  ...['servers', 'replicas', 'minQuorum'],
  ...POD_OPTIONS,
];

/** What is known of a deleted app. */
export interface KeptApp {
  /** In the form of a create action's input. */
  settings: Partial<ConsulInput>;
  /** Its settings at its deletion, if this plugin deleted it. */
  last?: AppOptions;
  /** The settings that its data, clients or backups depend on, and that nothing shows reliably. */
  unknown: string[];
  /** False for an app from a release that did not mark its PVCs. */
  isMarked: boolean;
}

/** Gives a new app's PVCs their protection from Argo CD, and its settings. */
export function markClaims(manifests: AppManifests, options: AppOptions): void {
  const recorded = Object.entries(options).filter(
    ([name]) => !UNRECORDED.includes(name),
  );
  protectClaims(manifests);
  const annotations = {
    [ANNOTATION_CREATED_WITH]: JSON.stringify(Object.fromEntries(recorded)),
  };
  for (const claim of setOf(manifests).spec!.volumeClaimTemplates ?? [])
    fill(claim.metadata!, { annotations });
}

/** The PVCs that may hold the data of an app's replicas, by ordinal. */
export function filledClaims(
  { ref, options }: CreateAppRequest,
  claims: PersistentVolumeClaim[],
): Map<number, PersistentVolumeClaim> {
  const prefix = `${options.kind === 'consul' ? 'data' : HTML_VOLUMES.html}-${ref.name}-`;
  return new Map(
    claims.flatMap(claim => {
      const { name = '', deletionTimestamp } = claim.metadata ?? {};
      const ordinal = name.startsWith(prefix) ? name.slice(prefix.length) : '';
      const isUnused = deletionTimestamp || claim.status?.phase === 'Pending';
      return /^\d+$/.test(ordinal) && !isUnused ? [[+ordinal, claim]] : [];
    }),
  );
}

function readRecord(
  { ref, options }: CreateAppRequest,
  { metadata }: PersistentVolumeClaim,
): Partial<ConsulInput> | undefined {
  const schema =
    options.kind === 'consul' ? consulInputSchema : nginxInputSchema;
  try {
    const text = metadata?.annotations?.[ANNOTATION_CREATED_WITH] ?? '';
    return schema.parse({ ...JSON.parse(text), ...ref });
  } catch {
    // The Secrets and labels still show the settings that clients depend on.
    return undefined;
  }
}

/**
 * The deleted app whose PVCs a request would mount, if there is one.
 *
 * @param left - Its PVCs, from `filledClaims`, the names of its Secrets, and its settings at its deletion.
 * @param defaultClass - The cluster's default StorageClass, which a template need not name.
 */
export function describeKeptApp(
  request: CreateAppRequest,
  left: {
    claims: PersistentVolumeClaim[];
    secrets: string[];
    last?: AppOptions;
  },
  defaultClass?: string,
): KeptApp | undefined {
  const { ref, options, given } = request;
  const { claims, secrets } = left;
  const isConsul = options.kind === 'consul';
  const field = isConsul ? 'persistence' : 'volume';
  const { type } = isConsul ? options.persistence : options.volume;
  const declinesClaims =
    type !== 'claim' && (given?.includes(`${field}.type`) ?? true);
  if (claims.length === 0 || declinesClaims) return undefined;
  const record = claims.map(it => readRecord(request, it)).find(Boolean);
  const { storageClassName, resources, accessModes } = claims[0].spec ?? {};
  const hasSecret = (suffix: string) =>
    secrets.includes(`${ref.name}-${suffix}`);
  const shown = isConsul && {
    gossipEncryption:
      hasSecret('gossip') ||
      claims.some(it => it.metadata?.labels?.[LABEL_GOSSIP_KEY] !== undefined),
    // A recreation may have enabled these after the PVCs got their record.
    tls: hasSecret('tls') || hasSecret('ca') || record?.tls === true,
    acls: hasSecret('acl') || record?.acls === true,
  };
  const last = left.last?.kind === options.kind ? left.last : undefined;
  const count = isConsul ? 'servers' : 'replicas';
  const known: Record<string, unknown> = last
    ? lastSettings(request, last)
    : { ...record, ...shown };
  return {
    isMarked:
      record !== undefined ||
      claims.some(it => isProtected(it.metadata?.annotations)),
    last,
    unknown: shown && !last ? unknownSettings(record, shown) : [],
    settings: {
      ...known,
      [count]: known[count] || claims.length,
      [field]: {
        type: 'claim',
        storageClass:
          storageClassName === defaultClass ? undefined : storageClassName,
        size: resources?.requests?.storage,
        accessMode: accessModes?.[0],
      },
    },
  };
}

/** A request that names pages or overwrites them needs no earlier ones. `minQuorum` suits only the last number of servers. */
function lastSettings(request: CreateAppRequest, last: AppOptions) {
  const omitted = [
    ...(request.overwritePages || isGiven(request, 'html') ? ['html'] : []),
    ...(isGiven(request, 'servers') ? ['minQuorum'] : []),
  ];
  return Object.fromEntries(
    Object.entries(last).filter(([name]) => !omitted.includes(name)),
  );
}

/** The record on the PVCs misses every upgrade and change of schedule. A missing Secret may have been deleted. */
function unknownSettings(
  record: Partial<ConsulInput> | undefined,
  shown: { tls: boolean; acls: boolean },
): string[] {
  if (record)
    return ['image', ...(record.backupSchedule ? ['backupSchedule'] : [])];
  const security = (['tls', 'acls'] as const).filter(name => !shown[name]);
  return ['image', 'datacenter', ...security];
}
