import {
  ADVERTISE_POD_IP,
  ANNOTATION_TASK,
  AppManifests,
  asRecord,
  buildApp,
  CreateAppRequest,
  DefaultImages,
  enableGitLfs,
  isGiven,
  joinByDns,
  keepAddedMetadata,
  parseQuantity,
  PersistenceOptions,
  pullGitIfAbsent,
  resolveClaim,
  serverCountOf,
  SetObject,
  setOf,
  typedPage,
  waitsForVote,
  withDefaultImages,
  withServerCount,
} from '../../common';
import { keepClaimTemplates } from '../keepClaimTemplates';
import { keepMarks } from './keepMarks';
import { byName, ExistingApp, podSpecOf, readOptions } from './readOptions';

/** JSON that ignores the order of keys and the spelling of quantities, which the API server changes. */
export function canonical(value: unknown): string | undefined {
  return JSON.stringify(value, (key, it) => {
    if (key === 'cpu' || key === 'memory')
      return parseQuantity(it)?.toPrecision(12) ?? it;
    const record = asRecord(it);
    return record
      ? Object.fromEntries(
          Object.entries(record).sort(([a], [b]) => a.localeCompare(b)),
        )
      : it;
  });
}

/**
 * Completes a request with what it leaves to the existing app: its images, its
 * gossip Secret, and the PVC template's name for the StorageClass.
 *
 * @internal
 */
export function fitRequest(
  request: CreateAppRequest,
  app: ExistingApp | undefined,
  images?: DefaultImages,
): CreateAppRequest {
  const current = app && readOptions(app);
  if (current?.kind !== request.options.kind)
    return withDefaultImages(request, images);
  const { options } = withDefaultImages(request, {
    ...images,
    [current.kind]: current.image,
    ...(current.kind === 'nginx' &&
      current.html.source === 'git' && { git: current.html.image }),
  });
  const before =
    current.kind === 'consul' ? current.persistence : current.volume;
  const fitClass = <T extends PersistenceOptions>(volume: T) =>
    volume.type === 'claim' &&
    before.type === 'claim' &&
    app?.storageClasses?.includes(volume.storageClass ?? '')
      ? resolveClaim({ ...volume, storageClass: before.storageClass })
      : volume;
  if (options.kind === 'nginx') options.volume = fitClass(options.volume);
  else if (current.kind === 'consul') {
    options.persistence = fitClass(options.persistence);
    options.gossipSecret ??= current.gossipSecret;
  }
  return { ...request, options };
}

const EXPECT = '-bootstrap-expect=';

/** Copies the parts of the pod template that no setting determines: those of an earlier release, or of an operation. */
export function keepHistory(wanted: SetObject, live: SetObject): void {
  const [container] = podSpecOf(wanted).containers;
  const {
    args = [],
    volumeMounts = [],
    startupProbe,
  } = byName(podSpecOf(live).containers, container.name) ?? {};
  // `add-storage` appends its mount, and another order would be another revision.
  const position = ({ name }: { name: string }) =>
    volumeMounts.findIndex(it => it.name === name);
  container.volumeMounts?.sort((a, b) => position(a) - position(b));
  container.args &&= container.args.map(
    arg =>
      (arg.startsWith(EXPECT) && args.find(it => it.startsWith(EXPECT))) || arg,
  );
  if (container.args && !args.includes(ADVERTISE_POD_IP)) {
    container.args = container.args.filter(arg => arg !== ADVERTISE_POD_IP);
    container.env = container.env?.filter(({ name }) => name !== 'POD_IP');
  }
  const join = joinByDns(live.metadata.name);
  if (!args.includes(join))
    container.args &&= container.args.filter(arg => arg !== join);
  if (container.startupProbe && startupProbe)
    container.startupProbe = startupProbe;
  else delete container.startupProbe;
  const init = byName(podSpecOf(wanted).initContainers, 'html');
  const liveInit = byName(podSpecOf(live).initContainers, 'html');
  if (!init || !liveInit) return;
  init.command = liveInit.command;
  const { podAntiAffinity } = podSpecOf(live).affinity ?? {};
  if (podAntiAffinity) podSpecOf(wanted).affinity = { podAntiAffinity };
  else delete podSpecOf(wanted).affinity;
  keepChecksum(wanted, live);
}

/** The checksum in the pod template shows which pages the pods have, whatever the ConfigMap holds. */
export function keepChecksum(wanted: SetObject, live: SetObject): void {
  const init = byName(podSpecOf(wanted).initContainers, 'html');
  if (!init) return;
  const checksum = byName(
    byName(podSpecOf(live).initContainers, 'html')?.env,
    'PAGES',
  );
  const others = init.env?.filter(({ name }) => name !== 'PAGES') ?? [];
  init.env = checksum ? [checksum, ...others] : others;
  if (init.env.length === 0) delete init.env;
}

/** Whether the servers are from a release whose pods were ready before they voted. */
function lacksVoterProbe(app: ExistingApp): boolean {
  const options = readOptions(app);
  return (
    options?.kind === 'consul' &&
    waitsForVote(options) &&
    !byName(podSpecOf(app.set).containers, 'consul')?.startupProbe
  );
}

/**
 * Whether a request changes a setting of the pods.
 *
 * @internal
 */
export function changesPods(
  request: CreateAppRequest,
  app: ExistingApp,
): boolean {
  const options = readOptions(app);
  if (options?.kind !== request.options.kind) return true;
  // This setting reaches the pods only through the voter probe.
  if (
    options.kind === 'consul' &&
    request.options.kind === 'consul' &&
    lacksVoterProbe(app)
  )
    options.publishNotReadyAddresses = request.options.publishNotReadyAddresses;
  const before = setOf(buildApp({ ...request, options }));
  const after = setOf(buildApp(request));
  keepChecksum(before, app.set);
  if (!isGiven(request, 'html')) keepChecksum(after, app.set);
  return canonical(before.spec?.template) !== canonical(after.spec?.template);
}

/**
 * The manifests for an existing app. Improvements of the pod template reach it
 * only with a change that replaces its pods anyway.
 *
 * @internal
 */
export function fitManifests(
  request: CreateAppRequest,
  app: ExistingApp | undefined,
  replacesPods = !app || changesPods(request, app),
): AppManifests {
  const manifests = buildApp(request);
  const set = setOf(manifests);
  enableGitLfs(set, app?.set);
  const task = app
    ? app.set.metadata.annotations?.[ANNOTATION_TASK]
    : request.taskId;
  if (task)
    set.metadata.annotations = {
      ...set.metadata.annotations,
      [ANNOTATION_TASK]: task,
    };
  if (!app) return manifests;
  keepAddedMetadata(manifests, app.set);
  Object.assign(set, keepClaimTemplates(set, app.set));
  keepMarks(manifests, app.set);
  pullGitIfAbsent(set, app.set);
  // A stopped app has no servers, which must not become its `bootstrap-expect`.
  const count = serverCountOf(app.set.spec!.template);
  if (count !== undefined && !isGiven(request, 'servers'))
    set.spec!.template = withServerCount(set.spec!.template, count);
  if (!replacesPods) keepHistory(set, app.set);
  // The app may have its owner's PDB, and Kubernetes evicts no pod that two PDBs cover.
  if (request.options.kind === 'nginx' && !app.hasBudget)
    manifests.objects = manifests.objects.filter(
      it => it.kind !== 'PodDisruptionBudget',
    );
  const data = pagesIn(manifests, request);
  // Any other entry would overwrite the edits on that replica's volume at its next start.
  for (const [ordinal, page] of Object.entries(app.pages ?? {})) {
    if (
      data &&
      (!Object.hasOwn(data, ordinal) || typedPage(data[ordinal]) === page)
    )
      data[ordinal] = page;
  }
  return manifests;
}

function pagesIn(
  { objects }: AppManifests,
  { ref }: CreateAppRequest,
): Record<string, string> | undefined {
  const found = objects.find(it => it.metadata.name === `${ref.name}-html`);
  return found?.kind === 'ConfigMap' ? found.data : undefined;
}

/**
 * Removes the generated pages that the ConfigMap would gain for replicas with a
 * PVC. A replica without an entry keeps the pages on its volume.
 *
 * @internal
 */
export function spareFilledVolumes(
  manifests: AppManifests,
  request: CreateAppRequest,
  app: ExistingApp | undefined,
  filledOrdinals: readonly number[],
): void {
  const { options, overwritePages } = request;
  const data = pagesIn(manifests, request);
  // For a running app, consent without `html` asks for no other pages.
  const overwrites = overwritePages && (!app || isGiven(request, 'html'));
  if (!data || options.kind !== 'nginx' || overwrites) return;
  if (hasEarlierScript(setOf(manifests))) return;
  const typed = options.html.source === 'inline' ? options.html.pages : {};
  for (const ordinal of filledOrdinals)
    if (!(ordinal in typed || ordinal in (app?.pages ?? {})))
      delete data[ordinal];
}

/** Before replicas generated their own page, this script failed without one. */
export function hasEarlierScript(set: SetObject): boolean {
  return String(
    byName(podSpecOf(set).initContainers, 'html')?.command,
  ).includes('There is no page for');
}
