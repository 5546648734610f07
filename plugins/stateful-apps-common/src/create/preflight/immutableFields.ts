import {
  ANNOTATION_CATALOG_INFO,
  ANNOTATION_ENTITY,
  LABEL_ENTITY,
} from '../../annotations';
import { pointsBackAt } from '../../entities/entityLink';
import { projectObject } from '../../kubernetes/projectObject';
import {
  ClaimTemplateFacts,
  ConsulOptions,
  CreateAppRequest,
  StatefulSetFacts,
} from '../../model';
import { buildApp } from '../buildApp';
import { describedEntity } from '../describedEntity';
import { LABEL_NAME } from '../manifests';
import { leavesOnShutdown } from './changes';

interface SetProblem {
  sentence: string;
  next: string;
}

const SWITCHES = [
  { volume: 'gossip', name: 'Gossip encryption' },
  { volume: 'tls', name: 'TLS' },
  { volume: 'acl', name: 'Access control' },
] as const;

function describeTemplates(templates: ClaimTemplateFacts[]): string {
  return JSON.stringify(
    templates.map(each => [
      each.name,
      each.storageClassName ?? '',
      each.accessModes,
      each.requestedBytes,
    ]),
  );
}

/** Fields of a set that the API server never lets change. */
function fixedProblems(
  standing: StatefulSetFacts,
  wanted: StatefulSetFacts,
): SetProblem[] {
  const changed = [
    ...(standing.podManagementPolicy === wanted.podManagementPolicy
      ? []
      : [
          `podManagementPolicy (${standing.podManagementPolicy} to ${wanted.podManagementPolicy})`,
        ]),
    ...(describeTemplates(standing.claimTemplates) ===
    describeTemplates(wanted.claimTemplates)
      ? []
      : ['the volumes of its identities']),
  ];
  return changed.map(what => ({
    sentence: `StatefulSet ${standing.namespace}/${standing.name} exists, and Kubernetes does not let it change ${what}.`,
    next: 'Ask for what it has, or delete the app, which keeps its claims, and create it again.',
  }));
}

/** Servers with and without one of these do not understand each other while pods are replaced one by one. */
function switchProblems(
  standing: StatefulSetFacts,
  wanted: StatefulSetFacts,
): SetProblem[] {
  const has = (set: StatefulSetFacts, volume: string) =>
    set.templateVolumes.some(({ name }) => name === volume);
  return SWITCHES.filter(
    ({ volume }) => has(standing, volume) !== has(wanted, volume),
  ).map(({ volume, name }) => {
    const isOn = has(wanted, volume);
    // Volumes keep the gossip key, and servers on them would go on with it.
    const claims = volume === 'gossip' && !isOn ? ', with its claims' : '';
    return {
      sentence: `${name} of the running Consul cluster would be switched ${
        isOn ? 'on' : 'off'
      }: servers that have it and servers that do not would lose each other while pods are replaced.`,
      next: `Create a second cluster and move the data by a snapshot, or delete this one first${claims}.`,
    };
  });
}

/**
 * With pods that come up all at once Kubernetes also ends all surplus ones at
 * once, and replaces another one meanwhile. Five servers bear it to become
 * three where each of them leaves; where they do not, the quorum is lost.
 */
const STEP = 2;
const LEAST = 3;

function shrinkProblems(
  standing: StatefulSetFacts,
  { servers }: ConsulOptions,
): SetProblem[] {
  const { replicas } = standing;
  if (servers >= replicas) return [];
  if (servers < LEAST) {
    return [
      {
        sentence: `${servers} of ${replicas} servers would remain, fewer than can keep a quorum while the others leave.`,
        next: 'Create a cluster of that size and move the data by a snapshot.',
      },
    ];
  }
  if (replicas - servers > STEP) {
    return [
      {
        sentence: `${
          replicas - servers
        } of ${replicas} servers would leave at once, which may take the quorum.`,
        next: `Go down in steps of ${STEP}, first to ${
          replicas - STEP
        }, and wait until the app is healthy.`,
      },
    ];
  }
  if (leavesOnShutdown(standing)) return [];
  return [
    {
      sentence:
        'Its servers do not leave when their pods end: those that are taken away would still count as voters, and the quorum would be lost.',
      next: 'Switch `leave` on first, and ask for fewer servers once that is rolled out.',
    },
  ];
}

/** The entity gives its owners rights over the app, deletion among them: to create again must not give them. */
function entityProblems(
  standing: StatefulSetFacts,
  { entityRef }: CreateAppRequest,
): SetProblem[] {
  const entity =
    standing.annotations[ANNOTATION_ENTITY] ?? standing.labels[LABEL_ENTITY];
  if (entity === undefined) {
    if (entityRef === undefined) return [];
    const { namespace, name } = standing;
    return [
      {
        sentence: `StatefulSet ${namespace}/${name} belongs to no entity, and to create it again does not give it to the owners of ${entityRef}.`,
        next: `Leave \`entityRef\` out, or have somebody who may change the StatefulSet name its entity: \`kubectl -n ${namespace} annotate statefulset ${name} ${ANNOTATION_ENTITY}=${entityRef}\`.`,
      },
    ];
  }
  if (entityRef !== undefined && pointsBackAt(standing, entityRef)) return [];
  return [
    {
      sentence: `StatefulSet ${standing.namespace}/${standing.name} belongs to the entity ${entity}.`,
      next: `Name that entity as \`entityRef\`, or choose another name for the app.`,
    },
  ];
}

/** An owner that the StatefulSet describes counts as one that the catalog has. */
function ownerProblems(
  standing: StatefulSetFacts,
  { entity }: CreateAppRequest,
): SetProblem[] {
  const described = describedEntity(standing);
  if (!described) {
    if (!entity) return [];
    return [
      {
        sentence: `StatefulSet ${standing.namespace}/${standing.name} names no owner of its component, and to create it again does not make ${entity.owner} that.`,
        next: 'In the form, name the repository of the component again; where none can be made, have the app deleted. In a template, leave `entity` out, and register the catalog-info.yaml of the component where the catalog does not have it.',
      },
    ];
  }
  if (described.description.owner === entity?.owner) return [];
  const { owner } = described.description;
  return [
    {
      sentence: `StatefulSet ${standing.namespace}/${standing.name} describes ${
        described.entityRef
      } as owned by ${owner}, and this would ${
        entity ? `make ${entity.owner} its owner` : 'take its owner away'
      }.`,
      next: entity
        ? `Name ${owner} as the owner, as it is now.`
        : `In the form, leave the repository empty, as it was; in a template, name ${owner} as the owner in \`entity\`. To move the component into a repository, first have the annotation ${ANNOTATION_CATALOG_INFO} taken off the StatefulSet.`,
    },
  ];
}

function kindProblems(
  standing: StatefulSetFacts,
  { options }: CreateAppRequest,
): SetProblem[] {
  const kind = standing.labels[LABEL_NAME];
  if (kind === options.kind) return [];
  return [
    {
      sentence: `StatefulSet ${standing.namespace}/${standing.name} is an app of another kind, ${kind}.`,
      next: 'Choose another name for the app.',
    },
  ];
}

/** The set that would be written, seen as one that stands. */
function projectDesired(request: CreateAppRequest): StatefulSetFacts {
  const set = buildApp(request).objects.find(
    ({ kind }) => kind === 'StatefulSet',
  )!;
  const metadata = { ...set.metadata, uid: 'wanted' };
  return projectObject('statefulsets', { ...set, metadata })!;
}

/**
 * Why a StatefulSet of ours that exists cannot become what is asked for.
 *
 * @param found - as the API server gave it.
 * @internal
 */
export function findSetProblems(
  request: CreateAppRequest,
  found: unknown,
): SetProblem[] {
  const standing = projectObject('statefulsets', found);
  if (!standing) {
    const { namespace, name } = request.ref;
    return [
      {
        sentence: `StatefulSet ${namespace}/${name} exists, and cannot be read.`,
        next: `Look at it: \`kubectl -n ${namespace} get statefulset ${name} -o yaml\`.`,
      },
    ];
  }
  const other = kindProblems(standing, request);
  if (other.length > 0) return other;
  const wanted = projectDesired(request);
  const strange = entityProblems(standing, request);
  return [
    ...(strange.length > 0 ? strange : ownerProblems(standing, request)),
    ...fixedProblems(standing, wanted),
    ...(request.options.kind === 'consul'
      ? [
          ...switchProblems(standing, wanted),
          ...shrinkProblems(standing, request.options),
        ]
      : []),
  ];
}
