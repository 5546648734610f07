import {
  annotateCommand,
  ANNOTATION_ENTITY,
  buildApp,
  ClaimTemplateFacts,
  ConsulOptions,
  CreateAppRequest,
  LABEL_ENTITY,
  LABEL_NAME,
  pointsBackAt,
  projectObject,
  shellCommand,
  sizeText,
  StatefulSetFacts,
} from '../../common';
import { withPrecautions } from '../../status/source/adviseRecreation';
import { describedEntity } from '../describedEntity';
import { leavesOnShutdown } from './changes';

interface SetProblem {
  sentence: string;
  next: string;
}

const SWITCHES = [
  { volume: 'gossip', name: 'Gossip encryption' },
  { volume: 'tls', name: 'TLS' },
  { volume: 'acl', name: 'ACL enforcement' },
] as const;

/** Without the size: `keepClaimTemplates` keeps it, and `findSizeWarnings` reports that. */
function describeTemplates(templates: ClaimTemplateFacts[]): string {
  return JSON.stringify(
    templates.map(each => [
      each.name,
      each.storageClassName ?? '',
      each.accessModes,
    ]),
  );
}

/** What deleting and recreating the app would destroy. */
function describeRecreation(set: StatefulSetFacts): string {
  if (set.claimTemplates.length === 0) {
    return 'Deleting the app destroys all its data, because it has no PVCs. Back it up before you recreate it.';
  }
  return set.claimRetention.whenDeleted === 'Delete'
    ? 'Deleting the app destroys its PVCs and their data, because whenDeleted is Delete. Set that to Retain before you recreate it.'
    : 'Or delete the app and recreate it: it is down meanwhile, and reuses its PVCs unchanged.';
}

/** A recreated app would reuse the old PVCs, so only an operation changes them. */
function storageHint(existing: StatefulSetFacts): string {
  if (existing.claimTemplates.length === 0) {
    return existing.app.kind === 'consul'
      ? "Deleting the app destroys all its data, because it has no PVCs. Use Move Consul onto PVCs (add-storage) on the app's page instead."
      : withPrecautions({ set: existing }, describeRecreation(existing));
  }
  const [{ storageClassName, accessModes, requestedBytes = 0 }] =
    existing.claimTemplates;
  return `Keep the current values: PVCs of ${sizeText(requestedBytes)}, ${accessModes.join(', ')}, with ${
    storageClassName
      ? `StorageClass ${storageClassName}`
      : 'the default StorageClass'
  }. A recreated app would not change its PVCs. For other storage, create a second app and move the data.`;
}

/** Changes to immutable StatefulSet fields. */
function immutableProblems(
  existing: StatefulSetFacts,
  wanted: StatefulSetFacts,
): SetProblem[] {
  const changed = [
    ...(existing.podManagementPolicy === wanted.podManagementPolicy
      ? []
      : [
          `podManagementPolicy (${existing.podManagementPolicy} to ${wanted.podManagementPolicy})`,
        ]),
    ...(describeTemplates(existing.claimTemplates) ===
    describeTemplates(wanted.claimTemplates)
      ? []
      : ['volumeClaimTemplates']),
  ];
  return changed.map(what => ({
    sentence: `StatefulSet ${existing.namespace}/${existing.name} exists, and Kubernetes does not allow changing its ${what}.`,
    next:
      what === 'volumeClaimTemplates'
        ? storageHint(existing)
        : withPrecautions(
            { set: existing },
            `Keep the current value. ${describeRecreation(existing)}`,
          ),
  }));
}

/**
 * During a rollout, servers with and without one of these features cannot
 * communicate.
 */
function switchProblems(
  existing: StatefulSetFacts,
  wanted: StatefulSetFacts,
): SetProblem[] {
  const has = (set: StatefulSetFacts, volume: string) =>
    set.templateVolumes.some(({ name }) => name === volume);
  return SWITCHES.filter(
    ({ volume }) => has(existing, volume) !== has(wanted, volume),
  ).map(({ volume, name }) => {
    const isOn = has(wanted, volume);
    // The gossip key is stored on the volumes, and servers would keep using it.
    const claims = volume === 'gossip' && !isOn ? ', including its PVCs' : '';
    const isLost =
      claims ||
      existing.claimTemplates.length === 0 ||
      existing.claimRetention.whenDeleted === 'Delete';
    const advice = `Create a second cluster and move the data with a snapshot, or delete this cluster first${claims}.${
      isLost ? ' That deletion destroys all its data.' : ''
    }`;
    return {
      sentence: `${name} would be ${isOn ? 'enabled' : 'disabled'} on the running Consul cluster. Updated and old servers could not communicate during the rollout.`,
      next: claims ? advice : withPrecautions({ set: existing }, advice),
    };
  });
}

/**
 * With `Parallel`, Kubernetes stops all surplus pods at once and may replace
 * another meanwhile. Five servers can scale to three only if each leaves
 * gracefully; otherwise quorum is lost.
 */
const STEP = 2;
const LEAST = 3;

function shrinkProblems(
  existing: StatefulSetFacts,
  { servers }: ConsulOptions,
): SetProblem[] {
  const { replicas } = existing;
  if (servers >= replicas) return [];
  if (servers < LEAST) {
    return [
      {
        sentence: `${servers} of ${replicas} servers would remain, too few to keep quorum while the others leave.`,
        next: 'Create a new cluster of that size and move the data with a snapshot.',
      },
    ];
  }
  if (replicas - servers > STEP) {
    return [
      {
        sentence: `${replicas - servers} of ${replicas} servers would leave at once, which may lose quorum.`,
        next: `Scale down in steps of ${STEP}, first to ${replicas - STEP}, and wait until the app is healthy.`,
      },
    ];
  }
  if (leavesOnShutdown(existing)) return [];
  return [
    {
      sentence:
        'The servers do not leave on shutdown. Removed servers would still count as voters, and quorum would be lost.',
      next: 'Enable `leave` first, and scale down after that rollout has finished.',
    },
  ];
}

/**
 * The entity's owners get permissions on the app, including deletion, so a
 * rerun must not change the link.
 */
function entityProblems(
  existing: StatefulSetFacts,
  { entityRef }: CreateAppRequest,
): SetProblem[] {
  if (entityRef === undefined) return [];
  const entity =
    existing.annotations[ANNOTATION_ENTITY] ?? existing.labels[LABEL_ENTITY];
  if (entity === undefined) {
    const { namespace, name } = existing;
    return [
      {
        sentence: `StatefulSet ${namespace}/${name} is not linked to an entity, and a rerun cannot give it to the owners of ${entityRef}.`,
        next: `Omit \`entityRef\`, or link the StatefulSet first: \`${annotateCommand(existing, shellCommand`${ANNOTATION_ENTITY}=${entityRef}`)}\`.`,
      },
    ];
  }
  if (pointsBackAt(existing, entityRef)) return [];
  return [
    {
      sentence: `StatefulSet ${existing.namespace}/${existing.name} is linked to the entity ${entity}.`,
      next: 'Set `entityRef` to that entity, or choose another name for the app.',
    },
  ];
}

/**
 * An owner in the StatefulSet's description becomes the catalog owner, so a
 * rerun must not change it.
 */
function ownerProblems(
  existing: StatefulSetFacts,
  { entity }: CreateAppRequest,
): SetProblem[] {
  if (!entity) return [];
  const described = describedEntity(existing);
  if (!described) {
    return [
      {
        sentence: `StatefulSet ${existing.namespace}/${existing.name} names no owner for its component, and a rerun cannot make ${entity.owner} the owner.`,
        next: 'In the form, enter the component’s repository again; if no repository can be created, delete the app. In a template, omit `entity`, and register the component’s catalog-info.yaml if the catalog lacks it.',
      },
    ];
  }
  if (described.description.owner === entity.owner) return [];
  const { owner } = described.description;
  return [
    {
      sentence: `StatefulSet ${existing.namespace}/${existing.name} describes ${described.entityRef} as owned by ${owner}, and this would make ${entity.owner} its owner.`,
      next: `Keep ${owner} as the owner.`,
    },
  ];
}

function kindProblems(
  existing: StatefulSetFacts,
  { options }: CreateAppRequest,
): SetProblem[] {
  const kind = existing.labels[LABEL_NAME];
  if (kind === options.kind) return [];
  return [
    {
      sentence: `StatefulSet ${existing.namespace}/${existing.name} is another kind of app: ${kind}.`,
      next: 'Choose another name for the app.',
    },
  ];
}

/** Projects the requested StatefulSet, to compare it with the existing one. */
function projectDesired(request: CreateAppRequest): StatefulSetFacts {
  const set = buildApp(request).objects.find(
    ({ kind }) => kind === 'StatefulSet',
  )!;
  const metadata = { ...set.metadata, uid: 'wanted' };
  return projectObject('statefulsets', { ...set, metadata })!;
}

/**
 * Why an existing StatefulSet that this plugin created cannot be changed as
 * requested.
 *
 * @param found - from the API server.
 */
export function findSetProblems(
  request: CreateAppRequest,
  found: unknown,
): SetProblem[] {
  const existing = projectObject('statefulsets', found);
  if (!existing) {
    const { namespace, name } = request.ref;
    return [
      {
        sentence: `StatefulSet ${namespace}/${name} exists but cannot be parsed.`,
        next: `Inspect it: \`${shellCommand`kubectl -n ${namespace} get statefulset ${name} -o yaml`}\`.`,
      },
    ];
  }
  const other = kindProblems(existing, request);
  if (other.length > 0) return other;
  const wanted = projectDesired(request);
  const linkProblems = entityProblems(existing, request);
  return [
    ...(linkProblems.length > 0
      ? linkProblems
      : ownerProblems(existing, request)),
    ...immutableProblems(existing, wanted),
    ...(request.options.kind === 'consul'
      ? [
          ...switchProblems(existing, wanted),
          ...shrinkProblems(existing, request.options),
        ]
      : []),
  ];
}

/**
 * Reports a requested PVC size that the existing template does not have. The
 * rest of the request still applies, so a template can be rerun after an expansion.
 *
 * @param found - from the API server.
 */
export function findSizeWarnings(
  request: CreateAppRequest,
  found: unknown,
): SetProblem[] {
  const existing = projectObject('statefulsets', found);
  const wanted = projectDesired(request).claimTemplates;
  return (existing?.claimTemplates ?? []).flatMap(template => {
    const { name, requestedBytes: before = 0 } = template;
    const after = wanted.find(it => it.name === name)?.requestedBytes ?? before;
    if (after === before) return [];
    return {
      sentence: `The PVC template ${name} is immutable, so it keeps ${sizeText(before)} instead of ${sizeText(after)}. No existing PVC is resized, and new replicas get ${sizeText(before)}.`,
      next:
        after > before
          ? `If the PVCs are still smaller than ${sizeText(after)}, use Expand volumes (expand-volumes) on the app's page.`
          : 'A volume cannot be shrunk. For smaller PVCs, create a second app and move the data.',
    };
  });
}
