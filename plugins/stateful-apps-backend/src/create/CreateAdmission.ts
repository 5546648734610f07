import { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  ANNOTATION_CREATED_BY,
  ANNOTATION_EXPECTED_OWNER,
  AppManifests,
  AppRef,
  PreflightFinding,
  PreflightReport,
  statefulAppsAppDeletePermission,
  statefulAppsAppReadPermission,
} from '@stateful-apps/backstage-plugin-common';
import {
  isOurs,
  projectObject,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  CreateGateway,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { PreflightFacts, readOwnership } from '@stateful-apps/engine/create';
import { AppAuthorizer } from '../auth/AppAuthorizer';
import { AppOwners } from '../auth/owners';
import { TimelineStore } from '../history/timeline/TimelineStore';
import { entityRefsOf } from '../status/entityRefsOf';
import { disallowedImages } from './allowedImages';
import { findObjects } from './findObjects';
import { CreateSettings } from './settings';

const DELETE = statefulAppsAppDeletePermission;
const READ = statefulAppsAppReadPermission;

/** Allowed difference between the clocks of the API server and the backend. */
const CLOCK_SKEW_MS = 60_000;
const MAX_TIMELINE_ENTRIES = 500;

/** An object that the request would change or reuse. */
interface Existing {
  metadata: {
    labels?: Record<string, string>;
    annotations?: Record<string, string>;
    creationTimestamp?: string;
    deletionTimestamp?: string;
  };
}

/** The user who requests the app. */
interface Caller {
  user: string;
  credentials: BackstageCredentials;
}

/**
 * Decides what a user who may create apps may do with objects that exist.
 *
 * Changing an app gives its data and tokens to the image that the user chooses.
 * So only the app's creator, or a user who may delete the app, may change it.
 */
export class CreateAdmission {
  constructor(
    private readonly options: {
      createGateway: CreateGateway;
      authorizer: AppAuthorizer;
      owners: AppOwners;
      settings: CreateSettings;
      timelines: Pick<TimelineStore, 'list'>;
    },
  ) {}

  /** Returns the report that this caller gets, and a function that annotates the objects to write. */
  async admit(
    facts: PreflightFacts,
    report: PreflightReport,
    caller: Caller,
  ): Promise<{
    preflight: PreflightReport;
    mark: (manifests: AppManifests) => AppManifests;
  }> {
    const { authorizer } = this.options;
    const { ref } = facts.request;
    const [mayDelete, mayRead] = await Promise.all(
      [DELETE, READ].map(async permission => {
        const matches = await authorizer.matcher(
          permission,
          caller.credentials,
        );
        return (owners: string[]) => matches({ ref, owners });
      }),
    );
    const set = existingSet(facts);
    const left = set || mayDelete([]) ? [] : await this.#findLeft(facts);
    const existing = [...existingObjects(facts), ...(left ?? [])];
    const ours = existing.filter(it => isOurs(it, ref.name));
    const owners = await this.#ownersOf(ref, set, existing);
    const isUnchecked = !left || hasUncheckedObjects(facts);
    const isPermitted =
      owners.every(mayDelete) && (!isUnchecked || mayDelete([]));

    let creator = set?.annotations[ANNOTATION_CREATED_BY];
    if (set && !isPermitted) creator ??= await this.#recordedCreator(ref, set);
    const isCreator = set
      ? creator === caller.user
      : areCreatedBy(existing, caller.user);

    const findings = [
      ...hideCatalogDetails(facts, report.findings, mayRead),
      ...(await this.#entityFindings(facts, set)),
      ...(facts.refusals ?? []),
      ...disallowedImages(facts, this.options.settings.allowedImages),
    ];
    const mayChange = isPermitted || (isCreator && (set || !isUnchecked));
    const isBlocked = !mayChange && ours.length > 0;
    const isTaken = findings.some(
      ({ level, check }) =>
        level === 'refusal' && (existing.length > 0 || check === 'names'),
    );
    const isVisible =
      isCreator || (owners.length > 0 ? owners : [[]]).every(mayRead);

    let shown = findings;
    if ((isBlocked || isTaken) && !isVisible) shown = [nameTaken(ref)];
    // The link to an existing app that `ifExists` refuses needs no other finding.
    else if (report.findings.some(it => it.page)) shown = report.findings;
    else if (isBlocked) shown = [notYours(ref)];
    else if (!mayChange && isUnchecked) shown = [...findings, unchecked(ref)];
    return {
      preflight: {
        findings: shown,
        allowed: shown.every(({ level }) => level !== 'refusal'),
      },
      mark: manifests =>
        annotate(manifests, {
          creator: set ? creator : caller.user,
          expectedOwner: expectedOwnerOf(facts, set),
        }),
    };
  }

  /**
   * Everything that an earlier app of this name left, also what the request does
   * not need: the new app's owner could delete it or use it later.
   *
   * @returns `undefined` if the objects cannot be listed.
   */
  async #findLeft({
    request,
    objects,
  }: PreflightFacts): Promise<Existing[] | undefined> {
    // The namespace is missing, unreachable or not enabled.
    if (objects.length === 0) return [];
    try {
      const { createGateway } = this.options;
      const found = await findObjects(createGateway, request.ref, undefined);
      return found
        .map(({ object }): Existing => object)
        .filter(({ metadata }) => metadata.deletionTimestamp === undefined);
    } catch (error) {
      if (error instanceof GatewayError) return undefined;
      throw error;
    }
  }

  /** The owners of the StatefulSet or, without one, of each remaining object. */
  async #ownersOf(
    ref: AppRef,
    statefulSet: StatefulSetFacts | undefined,
    existing: Existing[],
  ): Promise<string[][]> {
    const { owners } = this.options;
    if (!statefulSet) {
      return Promise.all(
        existing.map(it =>
          owners.ofLeftovers(
            ref,
            readOwnership(it),
            it.metadata.creationTimestamp,
          ),
        ),
      );
    }
    // The watch may still hold an earlier StatefulSet of this name.
    const view = { ref, entityRefs: entityRefsOf(statefulSet) };
    await owners.load([{ view, statefulSet }]);
    return [owners.of({ view, statefulSet })];
  }

  /** The creator of a StatefulSet that has no annotation for it, while the timeline remembers. */
  async #recordedCreator(
    ref: AppRef,
    { creationTimestamp = '' }: StatefulSetFacts,
  ): Promise<string | undefined> {
    const { items } = await this.options.timelines.list(ref, {
      limit: MAX_TIMELINE_ENTRIES,
    });
    const entry = items.find(
      ({ lane, reason }) => lane === 'action' && reason === 'AppCreated',
    );
    const apartMs = Date.parse(entry?.at ?? '') - Date.parse(creationTimestamp);
    return Math.abs(apartMs) < CLOCK_SKEW_MS
      ? entry?.initiator?.toLowerCase()
      : undefined;
  }

  /** Refuses to describe a component that another team's app is waiting for. */
  async #entityFindings(
    { request, catalog }: PreflightFacts,
    set: StatefulSetFacts | undefined,
  ): Promise<PreflightFinding[]> {
    const entityRef = request.entityRef?.toLowerCase();
    const owner = request.entity?.owner.toLowerCase();
    if (set || !entityRef || !owner || catalog?.state === 'present') return [];
    const isTaken = await this.options.owners.isNamedByOthers(entityRef, {
      ref: request.ref,
      owner,
    });
    return isTaken ? [entityTaken(entityRef)] : [];
  }
}

/** PVCs do not record their creator, so reusing them requires the permission. */
function areCreatedBy(objects: Existing[], user: string): boolean {
  return (
    objects.length > 0 &&
    objects.every(
      it => it.metadata.annotations?.[ANNOTATION_CREATED_BY] === user,
    )
  );
}

function existingSet({ objects }: PreflightFacts) {
  const set = objects.find(({ object }) => object.kind === 'StatefulSet');
  return set?.state === 'present'
    ? projectObject('statefulsets', set.found)
    : undefined;
}

function usesClaims({ request: { options } }: PreflightFacts): boolean {
  const volume =
    options.kind === 'consul' ? options.persistence : options.volume;
  return volume.type === 'claim';
}

function existingObjects(facts: PreflightFacts): Existing[] {
  const { objects, claims, request } = facts;
  const { name } = request.ref;
  const prefix = `${
    request.options.kind === 'consul' ? 'data' : 'html'
  }-${name}-`;
  const isReused = (claim: string) =>
    usesClaims(facts) &&
    claim.startsWith(prefix) &&
    /^\d+$/.test(claim.slice(prefix.length));
  return [
    ...objects.flatMap(it =>
      it.state === 'present' ? { metadata: {}, ...(it.found as object) } : [],
    ),
    ...(claims?.known ? claims.items : [])
      .filter(metadata => metadata.deletionTimestamp === undefined)
      .filter(metadata => isOurs({ metadata }, name) || isReused(metadata.name))
      .map(metadata => ({ metadata })),
  ];
}

/** Whether objects that the app would reuse could not be read. */
function hasUncheckedObjects(facts: PreflightFacts): boolean {
  const { objects, claims, namespace } = facts;
  if (namespace.state === 'missing' || existingSet(facts)) return false;
  return (
    objects.some(({ state }) => state === 'unknown') ||
    (usesClaims(facts) && claims?.known === false)
  );
}

/** A StatefulSet keeps its value. A new one gets the requested owner unless its entity has owners already. */
function expectedOwnerOf(
  { request, catalog }: PreflightFacts,
  set: StatefulSetFacts | undefined,
): string | undefined {
  if (set) return set.annotations[ANNOTATION_EXPECTED_OWNER];
  if (request.entity || catalog?.state === 'present') return undefined;
  return request.expectedOwner?.toLowerCase();
}

function annotate(
  { objects, secrets, ...rest }: AppManifests,
  { creator, expectedOwner }: { creator?: string; expectedOwner?: string },
): AppManifests {
  const add = <T extends { annotations?: Record<string, string> }>(
    metadata: T,
    key: string,
    value: string | undefined,
  ): T =>
    value === undefined
      ? metadata
      : { ...metadata, annotations: { ...metadata.annotations, [key]: value } };
  return {
    ...rest,
    secrets: secrets.map(it => add(it, ANNOTATION_CREATED_BY, creator)),
    objects: objects.map(object => ({
      ...object,
      metadata: add(
        add(object.metadata, ANNOTATION_CREATED_BY, creator),
        ANNOTATION_EXPECTED_OWNER,
        object.kind === 'StatefulSet' ? expectedOwner : undefined,
      ),
    })),
  };
}

/** The catalog is read with the backend's credentials, so findings can name owners and apps that the caller may not see. */
function hideCatalogDetails(
  { catalog, request }: PreflightFacts,
  findings: PreflightFinding[],
  mayRead: (owners: string[]) => boolean,
): PreflightFinding[] {
  if (catalog?.state !== 'present' || mayRead(catalog.owners)) return findings;
  const { entityRef = '', entity } = request;
  return findings.map(finding => {
    const { check, level } = finding;
    // With `entity`, a warning is about the owner that the caller named.
    if (check !== 'entity' || (entity && level === 'warning')) return finding;
    if (level === 'refusal') return entityTaken(entityRef);
    const sentence = `The catalog has ${entityRef}. Its owners own the app.`;
    return { ...finding, sentence };
  });
}

function nameTaken({ namespace, name }: AppRef): PreflightFinding {
  return {
    check: 'names',
    level: 'refusal',
    sentence: `The name ${name} is taken in namespace ${namespace}.`,
    next: 'Choose another name.',
  };
}

function entityTaken(entityRef: string): PreflightFinding {
  return {
    check: 'entity',
    level: 'refusal',
    sentence: `The name ${entityRef} is taken.`,
    next: 'Choose another name.',
  };
}

function notYours({ namespace, name }: AppRef): PreflightFinding {
  return {
    check: 'names',
    level: 'refusal',
    sentence: `${namespace}/${name} exists, or has left PVCs or Secrets. Changing or reusing them requires the permission ${DELETE.name} on the app.`,
    next: "Choose another name, or ask the app's owner to make the change.",
  };
}

function unchecked({ namespace, name }: AppRef): PreflightFinding {
  return {
    check: 'names',
    level: 'refusal',
    sentence: `Cannot check whether another app uses the name ${name} in namespace ${namespace}, because some objects could not be read.`,
    next: 'Try again when the cluster responds. If the problem remains, check the RBAC permissions that the other findings name.',
  };
}
