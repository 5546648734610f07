import { InputError } from '@backstage/errors';
import {
  ANNOTATION_ENTITY,
  AppManifests,
  AppOptions,
  AppRef,
  asRecord,
  cleanText,
  consulInputSchema,
  convertSettings,
  CreateAppRequest,
  DefaultImages,
  didYouMean,
  findOptionProblems,
  generatePage,
  KubernetesObject,
  majorityOf,
  nginxInputSchema,
  parseWith,
  POD_OPTIONS,
  replicasOf,
  resolveConsulOptions,
  resolveNginxOptions,
  serverCountOf,
  SetObject,
  setOf,
  shellCommand,
  withoutRemovedPages,
  withServerCount,
} from '../../common';
import { changeThere } from '../../status/source/describeSource';
import { markedSource } from '../../status/source/findSource';
import { describedEntity } from '../describedEntity';
import {
  canonical,
  fitManifests,
  fitRequest,
  hasEarlierScript,
  keepChecksum,
  keepHistory,
} from './fitToApp';
import { keepEdits } from './keepEdits';
import { mergePatch } from './mergePatch';
import { byName, ExistingApp, podSpecOf, readOptions } from './readOptions';

type Settings = Record<string, unknown>;

const SHARED = [
  'image',
  'imagePullSecrets',
  'resources',
  'podSecurity',
  ...POD_OPTIONS,
];

/** The settings that a running app can change. */
const CHANGEABLE = {
  consul: [
    ...SHARED,
    'servers',
    'antiAffinity',
    'leave',
    'readinessProbe',
    'backupSchedule',
    'gossipSecret',
    'extraConfig',
  ],
  nginx: [...SHARED, 'replicas', 'html'],
};

function requireChangeable(
  current: AppOptions,
  merged: Settings,
  name: string,
): void {
  const allowed = CHANGEABLE[current.kind];
  const before: Settings = {
    ...(current.kind === 'consul' && { datacenter: 'dc1' }),
    ...current,
  };
  if (allowed.includes(name)) return;
  if (!Object.hasOwn(before, name)) {
    throw new InputError(
      `${cleanText(name, 64)} is not a setting. Use one of ${allowed.join(', ')}.${didYouMean(name, allowed)}`,
    );
  }
  if (canonical(before[name]) === canonical(merged[name])) return;
  const next = ['persistence', 'volume'].includes(name)
    ? 'Select Expand volumes or Move Consul onto PVCs.'
    : 'Create a second app and move the data.';
  throw new InputError(
    `${name} is ${JSON.stringify(before[name])}, and update cannot change it. ${next}`,
  );
}

function resolveOptions(
  ref: AppRef,
  current: AppOptions,
  settings: Settings,
): AppOptions {
  const merged = mergePatch(current, settings) as Settings;
  const names = Object.keys(settings);
  for (const name of names) requireChangeable(current, merged, name);
  // Only these are validated: `scale` and kubectl allow values that a create action does not.
  const changed = names.filter(name => CHANGEABLE[current.kind].includes(name));
  const input = {
    ...ref,
    ...Object.fromEntries(changed.map(name => [name, merged[name]])),
  };
  const cleared = Object.fromEntries(changed.map(name => [name, undefined]));
  if (current.kind === 'consul') {
    const parsed = parseWith(consulInputSchema, input);
    return resolveConsulOptions({
      ...current,
      ...cleared,
      ...parsed,
      image: parsed.image || current.image,
      servers: parsed.servers ?? current.servers,
      // A running cluster keeps its stored value, and forecasts read it from the arguments.
      minQuorum: current.minQuorum,
    });
  }
  const parsed = parseWith(nginxInputSchema, input);
  const options = resolveNginxOptions({
    ...current,
    ...cleared,
    ...parsed,
    image: parsed.image || current.image,
    replicas: parsed.replicas ?? current.replicas,
  });
  return withoutRemovedPages(options, settings.html);
}

/** The request that has these options, and the app's own link to the catalog. */
function requestOfApp(
  ref: AppRef,
  { set }: ExistingApp,
  options: AppOptions,
): CreateAppRequest {
  const { labels = {}, annotations = {} } = set.metadata;
  return {
    ref,
    entityRef: annotations[ANNOTATION_ENTITY],
    entity: describedEntity({ labels, annotations })?.description,
    options,
  };
}

/** The objects that settings affect. */
function manifestsOf(
  request: CreateAppRequest,
  app: ExistingApp,
): AppManifests {
  const { objects, secrets } = fitManifests(request, app, true);
  const manifests = {
    secrets,
    objects: objects.filter(
      ({ kind }) => kind === 'ConfigMap' || kind === 'StatefulSet',
    ),
  };
  // The preset is inferred, so it must not change the pace of later rollouts.
  setOf(manifests).spec!.minReadySeconds = app.set.spec!.minReadySeconds;
  return manifests;
}

/** Takes what no setting records from the app, so that it counts neither as a change nor as an edit. */
function alignHistory(
  before: SetObject,
  after: SetObject,
  app: ExistingApp,
  settings: Settings,
): void {
  const { set: live } = app;
  const containerOf = (set: SetObject) =>
    byName(podSpecOf(set).containers, 'consul');
  // The voter probe comes with the arguments that it needs.
  if (
    'readinessProbe' in settings &&
    containerOf(after)?.startupProbe &&
    !containerOf(live)?.startupProbe
  )
    keepHistory(before, live);
  after.spec!.volumeClaimTemplates = before.spec!.volumeClaimTemplates;
  // These may be another manager's, which an apply would start to share.
  for (const name of [
    'nodeSelector',
    'tolerations',
    'priorityClassName',
  ] as const)
    for (const set of name in settings ? [] : [before, after])
      delete podSpecOf(set)[name];
  keepChecksum(before, live);
  if (!('html' in settings)) keepChecksum(after, live);
  const [init, liveInit] = [before, live].map(set =>
    byName(podSpecOf(set).initContainers, 'html'),
  );
  if ('html' in settings && init && hasEarlierScript(live))
    init.command = liveInit?.command;
  const count = serverCountOf(live.spec!.template);
  if (count === undefined) return;
  for (const { spec } of [before, after])
    spec!.template = withServerCount(spec!.template, count);
}

/**
 * Applies changed settings to an app's current ones.
 *
 * @returns only the objects that settings affect.
 * @throws InputError that names the setting.
 * @internal
 */
export function resolveUpdate(
  ref: AppRef,
  app: ExistingApp,
  given: Settings,
  images?: DefaultImages,
): {
  request: CreateAppRequest;
  manifests: AppManifests;
  overwritten: string[];
} {
  const settings = convertSettings(given);
  const options = resolveOptions(ref, readOptions(app)!, settings);
  const request = fitRequest(
    {
      ref,
      options,
      defaultedImages: asRecord(settings.html)?.image ? [] : ['git'],
    },
    app,
    images,
  );
  const problem = findOptionProblems(request).find(
    ({ path }) => path[0] in settings,
  );
  if (problem)
    throw new InputError(`${problem.path.join('.')}: ${problem.message}`);
  const before = manifestsOf({ ...request, options: readOptions(app)! }, app);
  const after = manifestsOf(request, app);
  alignHistory(setOf(before), setOf(after), app, settings);
  const merged = after.objects.map(object => {
    const isSame = (it: KubernetesObject) =>
      it.metadata.name === object.metadata.name;
    return keepEdits(
      before.objects.find(isSame),
      object,
      [app.set, ...(app.configMaps ?? [])].find(isSame),
    );
  });
  const manifests = { ...after, objects: merged.map(it => it.object) };
  const spec = setOf(manifests).spec!;
  // Also for an unchanged number, because scaling leaves `bootstrap-expect` behind.
  if ('servers' in settings)
    spec.template = withServerCount(spec.template, replicasOf(options));
  return {
    request: requestOfApp(ref, app, request.options),
    manifests,
    overwritten: merged.flatMap(it => it.overwritten),
  };
}

/** An apply removes no field that another manager has, so the result of its dry run must be read back. */
export function whyNotApplied(
  wanted: AppOptions,
  result: ExistingApp,
): string[] {
  const [asked, got]: Settings[] = [{ ...wanted }, { ...readOptions(result) }];
  const source = markedSource(result.set.metadata);
  const fix = source
    ? changeThere(source)
    : 'Remove that part with kubectl edit first.';
  return [
    ...(source
      ? ['antiAffinity', 'labels', 'podAnnotations', 'podSecurity']
      : []),
    'resources',
    'imagePullSecrets',
    'backupSchedule',
    'readinessProbe',
    'leave',
    'nodeSelector',
    'tolerations',
    'priorityClassName',
  ]
    .filter(name => canonical(asked[name]) !== canonical(got[name]))
    .map(
      name =>
        `${name} would be ${JSON.stringify(got[name])}, because another field manager has set a part of it. ${fix}`,
    );
}

/** Warns if a new number of servers has another majority than autopilot's `min_quorum`. @internal */
export function minQuorumWarnings(
  current: AppOptions,
  { ref, options }: CreateAppRequest,
): string[] {
  if (current.kind !== 'consul' || options.kind !== 'consul') return [];
  const { servers, minQuorum } = options;
  const majority = majorityOf(servers);
  if (servers === current.servers || [0, majority].includes(minQuorum))
    return [];
  const command = shellCommand`kubectl -n ${ref.namespace} exec ${`${ref.name}-0`} -- consul operator autopilot set-config -min-quorum=${majority}`;
  return [
    `Autopilot’s min_quorum stays ${minQuorum}, although the majority of ${servers} servers is ${majority}. To change it afterwards, run \`${command}\`. Forecasts use the value in the servers’ arguments, so set it there too.`,
  ];
}

/** The pages that an nginx of an earlier release lacks for this many replicas. Newer pods generate their own. @internal */
export function missingPages(
  { set, pages }: ExistingApp,
  replicas: number,
): Record<string, string> {
  if (!pages || !hasEarlierScript(set)) return {};
  return Object.fromEntries(
    Array.from({ length: replicas }, (_, ordinal) => ordinal)
      .filter(ordinal => !(ordinal in pages))
      .map(ordinal => [ordinal, generatePage({ ...set.metadata, ordinal })]),
  );
}
